import type { ReactNode } from "react"
import type { Look } from "../../worker/protocol/protocol.ts"
import { StatusShape } from "./shape.tsx"

/** The icon for an object's status. Kinds without a health status have none. */
export const statusIcon = (look: Look | "none", size = 14): ReactNode =>
  look === "none" ? null : <StatusShape status={look} size={size} />
