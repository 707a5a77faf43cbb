import type { Program } from "../../core/sim/types.ts"
import { ciRunner } from "./ci-runner.ts"

export const loadCiRunner = (): Program => ciRunner
