// Directories that are built from sources. Several commands may build one at once, and any of them may be interrupted.
import { randomUUID } from "node:crypto"
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { root } from "./repository.ts"

const stampName = ".source-hash"
const unfinished = join(root, "lib/cache/unfinished")

export const removeDirectory = (path: string): void => rmSync(path, { recursive: true, force: true, maxRetries: 5 })

/** Whether `directory` has a whole build of the sources with this hash. */
export function isBuilt(directory: string, hash: string): boolean {
  const stamp = join(directory, stampName)
  return existsSync(stamp) && readFileSync(stamp, "utf8") === hash
}

/** Gives `build` an empty directory, which replaces `directory` if it succeeds. */
export async function replaceBuild(
  directory: string,
  hash: string,
  build: (output: string) => Promise<unknown>,
): Promise<void> {
  mkdirSync(unfinished, { recursive: true })
  for (const name of readdirSync(unfinished))
    if (!isRunning(Number.parseInt(name))) removeDirectory(join(unfinished, name))
  const output = join(unfinished, `${process.pid}-${randomUUID()}`)
  mkdirSync(output)
  try {
    await build(output)
    writeFileSync(join(output, stampName), hash)
    if (isBuilt(directory, hash)) return
    // The stamp goes first, so that an interruption cannot leave it on half a build.
    rmSync(join(directory, stampName), { force: true })
    removeDirectory(directory)
    mkdirSync(dirname(directory), { recursive: true })
    move(output, directory)
  } finally {
    removeDirectory(output)
  }
}

function move(from: string, to: string): void {
  try {
    renameSync(from, to)
  } catch {
    // Windows refuses while a virus scanner reads a file. Or another command has just put the same files there.
    cpSync(from, to, { recursive: true, force: false, filter: (path) => !path.endsWith(stampName) })
    cpSync(join(from, stampName), join(to, stampName), { force: false })
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM"
  }
}
