import { addMessages } from "../../../messages/format.ts"
import { liveClass } from "../../../messages/live-class.ts"
import { classLimits } from "../../../worker/protocol/live-class.ts"
import type { JoinProblem } from "./membership.ts"

export const t = addMessages("liveClass", liveClass)

export const refusalText = (reason: JoinProblem): string =>
  t(`refused>${reason}`, {
    ...classLimits,
    messageMegabytes: classLimits.messageBytes / 1e6,
    studentMegabytes: classLimits.studentBytes / 1e6,
  })
