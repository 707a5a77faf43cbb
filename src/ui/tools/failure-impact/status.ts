import type { Finding } from "../../../worker/protocol/failure-impact.ts"
import type { Status } from "../../widgets/shape.tsx"

export const statusOfResult: Readonly<Record<Finding["works"], Status>> = {
  yes: "ready",
  partly: "notReady",
  no: "failed",
  unknown: "terminating",
}
