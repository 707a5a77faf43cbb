import { addMessages } from "../../../messages/format.ts"
import { liveClass } from "../../../messages/live-class.ts"
import { classLimits, type Refusal } from "../../../worker/protocol/live-class.ts"

export const t = addMessages("liveClass", liveClass)

export const refusalText = (reason: Refusal | "unreachable"): string =>
  t(`refused>${reason}`, {
    ...classLimits,
    messageMegabytes: classLimits.messageBytes / 1e6,
    studentMegabytes: classLimits.studentBytes / 1e6,
  })
