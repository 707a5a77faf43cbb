// The class as the server reports it.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { BoardMessage, BoardStudent, ClassLinks, ToBoard } from "../../../worker/protocol/live-class.ts"
import { classAddress, connectToClass, type ClassConnection } from "../../platform/class-connection.ts"
import { tabStorage } from "../../platform/storage.ts"
import { t } from "./text.ts"

export const views = ["link", "now", "predictions", "points"] as const
type View = (typeof views)[number]

interface BoardState {
  /** Undefined until the class is known. With nobody online it is the link, which stays while students join. */
  readonly view: View | undefined
  readonly status: "connecting" | "online" | "offline" | "refused"
  readonly invitation: ClassLinks | undefined
  readonly students: ReadonlyMap<string, BoardStudent>
  /** What stands for each student's name while names are hidden. It stays the same until the page is reloaded. */
  readonly numbers: ReadonlyMap<string, number>
  /** How far the server's clock is ahead of this computer's, in milliseconds. */
  readonly clockOffset: number
  readonly hidesNames: boolean
  /** Why the last attempt to load students' work failed. */
  readonly problem: string | undefined
}

const hidesNamesKey = "class/hides-names"

export const boardStore = createStore<BoardState>()(() => ({
  view: undefined,
  status: "connecting",
  invitation: undefined,
  students: new Map(),
  numbers: new Map(),
  clockOffset: 0,
  hidesNames: tabStorage.getItem(hidesNamesKey) === "true",
  problem: undefined,
}))

export const useBoard = <T>(select: (state: BoardState) => T): T => useStore(boardStore, select)

/** Returns a function that gives a student's name, or their number while names are hidden. */
export function useNames(): (student: BoardStudent) => string {
  const numbers = useBoard((state) => (state.hidesNames ? state.numbers : undefined))
  return ({ id, name }) => (numbers ? t("hiddenName", { number: numbers.get(id) }) : name)
}

export function hideNames(hidesNames: boolean): void {
  tabStorage.setItem(hidesNamesKey, String(hidesNames))
  boardStore.setState({ hidesNames })
}

export const showView = (view: View): void => boardStore.setState({ view })

export const showProblem = (problem: string | undefined): void => boardStore.setState({ problem })

let connection: ClassConnection<BoardMessage> | undefined

export const lowerHand = (student: string): void => connection?.send({ type: "lowerHand", student })

export const removeStudent = (student: string): void => connection?.send({ type: "remove", student })

/** Follows the class until the returned function is called. */
export function followClass(token: string): () => void {
  if (!/^\w+$/.test(token)) {
    boardStore.setState({ status: "refused" })
    return () => {}
  }
  const opened = connectToClass<BoardMessage, ToBoard>({
    address: classAddress(),
    credential: token,
    browser: "board",
    onMessage: receive,
    onOffline: () => boardStore.setState(({ status }) => ({ status: status === "refused" ? status : "offline" })),
  })
  connection = opened
  return () => opened.close()
}

function receive(message: ToBoard): void {
  if (message.type === "refused") boardStore.setState({ status: "refused" })
  if (message.type !== "class" && message.type !== "changed") return
  const before = boardStore.getState()
  const students = new Map(message.type === "class" ? [] : before.students)
  const numbers = new Map(before.numbers)
  for (const student of message.students) {
    students.set(student.id, student)
    if (!numbers.has(student.id)) numbers.set(student.id, numbers.size + 1)
  }
  if (message.type === "changed") for (const id of message.removed) students.delete(id)
  boardStore.setState({
    students,
    view: before.view ?? ([...students.values()].some(({ isOnline }) => isOnline) ? "now" : "link"),
    numbers: numbers.size === before.numbers.size ? before.numbers : numbers,
    ...(message.type === "class" && { status: "online", invitation: message, clockOffset: message.now - Date.now() }),
  })
}
