import { nested, type Block } from "../layout/block.ts"
import type { Sheet } from "../layout/sheet.ts"
import { machineSubject, type DrawnMachine } from "./layout.ts"

/** A node's card in the Cluster view when it is open. */
export const machineBlock = (sheet: Sheet, machine: DrawnMachine, width: number): Block =>
  nested(sheet, machineSubject([machine], false), width)
