// Installs the package as a user would, for the tests of both install routes.
import { execFileSync, execSync, spawn } from "node:child_process"
import { once } from "node:events"
import { cpSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { delimiter, join, resolve } from "node:path"
import { createInterface } from "node:readline"
import { listFiles } from "../../src/tooling/site/files.ts"

/** The environment without this repository's tools, so that `node` is the system's and not the dev dependency. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(path|node_env|npm_config_local_prefix)$/i.test(name)),
  ),
  PATH: (process.env["PATH"] ?? "")
    .split(delimiter)
    .filter((path) => !path.includes("node_modules"))
    .join(delimiter),
}
const bin = "node_modules/orrery/src/cli/orrery.js"

/** Runs a shell command and returns its output. Throws if it fails. */
export const shell = (cwd: string, command: string): string =>
  execSync(command, { cwd, env, encoding: "utf8", stdio: "pipe" })

/** Copies the repository without anything that is installed, generated or built. */
export function copySources(target: string): void {
  const lines = readFileSync(".gitignore", "utf8").split(/\r?\n/).filter(Boolean)
  const ignored = new Set([".git", ...lines].map((line) => resolve(join(".", line))))
  cpSync(".", target, { recursive: true, filter: (path) => !ignored.has(resolve(path)) })
}

/** Installs a package into a new, empty project and returns the installed size in bytes. */
export function install(project: string, source: string): number {
  mkdirSync(project)
  writeFileSync(join(project, "package.json"), "{}")
  shell(project, `npm install --no-audit --prefer-offline "${source}"`)
  return listFiles(project).reduce((bytes, path) => bytes + statSync(join(project, path)).size, 0)
}

/** Runs the installed CLI and returns its output. Throws if it fails. */
export const orrery = (project: string, ...args: readonly string[]): string =>
  execFileSync("node", [bin, ...args], { cwd: project, env, encoding: "utf8", stdio: "pipe" })

/** Runs a server command of the installed CLI while `action` works with the URL that it printed. */
export async function withServer<T>(
  project: string,
  args: readonly string[],
  action: (url: string) => T | Promise<T>,
  urlPattern = /https?:\S+/,
): Promise<T> {
  const server = spawn("node", [bin, ...args], { cwd: project, env, stdio: ["ignore", "pipe", "inherit"] })
  const exited = once(server, "exit")
  try {
    for await (const line of createInterface(server.stdout)) {
      const url = urlPattern.exec(line)?.[0]
      if (url) return await action(url)
    }
    throw new Error(`orrery ${args.join(" ")} exited without printing a URL`)
  } finally {
    server.kill()
    await exited
  }
}
