import { existsSync, readFileSync, writeFileSync } from "node:fs"

/** Leaves a file that is up to date untouched, so that nothing is rebuilt because of it. */
export function writeIfChanged(path: string | URL, text: string): void {
  if (!existsSync(path) || readFileSync(path, "utf8") !== text) writeFileSync(path, text)
}
