import type { Program } from "../../core/sim/types.ts"
import type { Machine } from "../../machine/terminal/machine.ts"
import { nodeConsole, nodeMachine, workstation } from "./node-machine.ts"

export const loadNodeConsole = (): Program => nodeConsole

export const loadNodeMachine = (): Machine => nodeMachine

export const loadWorkstation = (): Machine => workstation
