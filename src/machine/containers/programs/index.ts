import type { Program } from "../../../core/sim/types.ts"
import { shell } from "./shell.ts"
import { task } from "./task.ts"
import { teachingServer } from "./teaching-server.ts"
import { webServer } from "./web-server.ts"
import { webhookServer } from "./webhook-server.ts"

/** The programs that container processes run, by name. */
export const containerPrograms: Readonly<Record<string, Program>> = {
  shell: shell as Program,
  task: task as Program,
  "teaching-server": teachingServer as Program,
  "webhook-server": webhookServer as Program,
  "web-server": webServer as Program,
}
