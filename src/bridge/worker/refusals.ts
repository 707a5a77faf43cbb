import { because } from "../../base/reason.ts"
import { branchesMax, inputsMax, textsMax } from "../../cluster/recording/limits.ts"
import type { Chronicle } from "../history/history.ts"
import { isAllowedOrder, type Exam } from "./exam-mode.ts"
import { changes, terminalOrders, type WorldOrder } from "./order-categories.ts"
import type { Answer, Order } from "../../protocol/protocol.ts"
import type { Refused } from "../../protocol/refusal.ts"

/** Why a request is refused, and what the user can do about it. */
export type Refusal = Pick<Refused, "why" | "next">

/** The session state that decides whether a request is accepted. */
interface Condition {
  readonly exam: Exam | undefined
  readonly isOver: boolean
  /** Whether a saved world is still being replayed. */
  readonly isOpening: boolean
  /** The total characters of the commands and texts recorded so far. */
  readonly textSize: number
  readonly chronicle: Pick<Chronicle, "branch" | "branches" | "isFull" | "isHistory">
}

/** The requests that a stopped world still accepts. They only read its state and history. */
const lastOrders: readonly string[] = ["frame", "record", "save", "share", "result"]

/** Returns why a request must be refused, or undefined if it is accepted. */
export function whyNot(
  order: WorldOrder,
  { exam, isOver, isOpening, textSize, chronicle: { branch, branches, isFull, isHistory } }: Condition,
): Refusal | undefined {
  const { type } = order
  if (isOver) return lastOrders.includes(type) ? undefined : { why: because("world/over"), next: "stopped" }
  if (exam && !isAllowedOrder(exam, order)) return { why: because("exam/off") }
  if (isOpening && changes.includes(type)) return { why: because("world/opening"), next: "opening" }
  const gives = type === "act" || type === "play" || terminalOrders.includes(type)
  if (gives && (branch.inputs.length >= inputsMax || textSize >= textsMax))
    return { why: because("world/full", { inputs: inputsMax, characters: textsMax }), next: "full" }
  if (isFull && (type === "fork" || (gives && isHistory)))
    return { why: because("branch/many", { max: branchesMax }), next: "branches" }
  const named = "branch" in order ? order.branch : undefined
  if (named !== undefined && !branches.some(({ id }) => id === named))
    return { why: because("branch/none", { branch: named }) }
  if (type === "branch/delete" && named === branch.id) return { why: because("branch/shown"), next: "shown" }
  if (type === "compare" && named === branch.id) return { why: because("branch/same") }
  return type === "seek" && !(Number.isSafeInteger(order.at) && order.at >= 0)
    ? { why: because("moment/none", { at: order.at }) }
    : undefined
}

/** The responses to a refused request. A refused command also ends, so that its terminal does not wait for it. */
export function refusalAnswers(refusal: Refusal, order: Order): readonly Answer[] {
  const refused: Refused = {
    type: "refused",
    ...refusal,
    ...("id" in order ? { id: order.id } : {}),
    ...(order.type === "compare" ? { compared: true } : {}),
    ...(order.type === "share" ? { shared: true } : {}),
    ...(order.type === "run" ? { run: order.run } : {}),
  }
  if (order.type !== "run") return [refused]
  return [refused, { type: "output", outputs: [{ type: "terminal/end", run: order.run, exit: 1 }] }]
}

/** The hint for a refused action: either a limit was reached, or its target no longer exists. */
export function nextAfter(order: Order): Pick<Refusal, "next"> {
  if (order.type !== "act") return {}
  if (order.action.type.startsWith("topology/add-")) return { next: "room" }
  return /^(host|process|link)\//.test(order.action.type) ? { next: "gone" } : {}
}
