// Whether the student has joined the class in this browser.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { textAt } from "../../../core/base/json-path.ts"
import { normalizeStudent } from "../../../core/base/student-name.ts"
import { isObject } from "../../../core/base/json.ts"
import {
  classPaths,
  type Joined,
  type JoinRequest,
  type Refusal,
  type Refused,
} from "../../../worker/protocol/live-class.ts"
import { classAddress } from "../../platform/class-connection.ts"
import { classId } from "../../platform/class-site.ts"
import { storage } from "../../platform/storage.ts"
import { setStudent, useStudent } from "../course/student.ts"

export interface Membership extends Pick<Joined, "name" | "code" | "browser"> {
  readonly isSharing: boolean
  /** Whether the server may have work from another browser that this one lacks. */
  readonly isBehind: boolean
  readonly handRaisedAt?: number | undefined
}

/** Consent is given to one class, so another at the same address asks again. */
const key = `class/${classId}`

function load(): Membership | undefined {
  const stored = storage.getJson(key)
  if (!isObject(stored)) return undefined
  const [name, code, browser] = [textAt(stored, "name"), textAt(stored, "code"), textAt(stored, "browser")]
  if (!/^\w+ \w+$/.test(`${code} ${browser}`)) return undefined
  const { isSharing, isBehind, handRaisedAt } = stored
  const hand = typeof handRaisedAt === "number" && { handRaisedAt }
  return { name, code, browser, isSharing: isSharing === true, isBehind: isBehind === true, ...hand }
}

export const membership = createStore<Membership | undefined>()(load)

storage.onOtherTab(key, () => membership.setState(load(), true))

export const useMembership = (): Membership | undefined => useStore(membership)

function store(next: Membership): void {
  storage.setItem(key, JSON.stringify(next))
  membership.setState(next, true)
}

function change(changes: Partial<Membership>): void {
  const current = membership.getState()
  if (current) store({ ...current, ...changes })
}

export const stopSharing = (): void => change({ isSharing: false, handRaisedAt: undefined })

export const noteCaughtUp = (): void => change({ isBehind: false })

/** Forgets the personal code. The work stays, here and on the server. */
export function leaveClass(): void {
  storage.removeItem(key)
  membership.setState(undefined, true)
}

/** On a shared computer, the next student's work must not be sent as that of the one who joined. */
export function useHasOtherName(member: Membership | undefined): boolean {
  const student = useStudent()
  return member !== undefined && normalizeStudent(member.name) !== normalizeStudent(student)
}

export const setHandRaised = (isRaised: boolean): void => change({ handRaisedAt: isRaised ? Date.now() : undefined })

const joinMillis = 15_000

export type JoinProblem = Refusal | "unreachable" | "unknownAddress"

/** Resolves to why the student could not join, or to undefined. */
export async function joinClass(request: JoinRequest): Promise<JoinProblem | undefined> {
  const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(joinMillis) }
  const response = await fetch(new URL(classPaths.join, classAddress()), options).catch(() => undefined)
  const answer = (await response?.json().catch(() => undefined)) as Joined | Refused | undefined
  // The server refuses a page at an address that it does not know in plain text.
  if (!answer && response?.status === 403) return "unknownAddress"
  if (answer?.type !== "joined") return answer?.reason ?? "unreachable"
  setStudent(answer.name)
  const { name, code, browser } = answer
  store({ name, code, browser, isSharing: true, isBehind: "code" in request })
  return undefined
}
