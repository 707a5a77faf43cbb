import type { WrittenScript } from "../scenarios/script/written.ts"

/** Whether a run of this script can pass or fail. */
export const hasVerdict = ({ tasks, goals = [], stopWhen = [] }: WrittenScript): boolean =>
  tasks !== undefined || goals.length > 0 || stopWhen.length > 0
