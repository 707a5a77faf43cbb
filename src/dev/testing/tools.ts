// Runs helm and kustomize without a cluster: the simulated ones on files in memory, the real ones in a temporary folder.
import { spawnSync } from "node:child_process"
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join, relative } from "node:path"
import { byteArrayOf } from "../../core/base/binary-text.ts"
import type { Run } from "../../machine/command-kit/effects.ts"
import { joinPath } from "../../machine/command-kit/paths.ts"

/** File contents by relative path. */
export type Files = Record<string, string>

export interface ToolResult {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
}

const variables: Files = { PWD: "/work", HOME: "/home/learner" }
const now = Date.UTC(2026, 0, 1, 12) * 1_000
const missing = { problem: "no such file or directory" }

/** Runs a command that uses no network. The files that it writes are added to `files`. */
export function runOffline(flow: Run<number>, files: Files): ToolResult {
  const output = { stdout: "", stderr: "" }
  const namesIn = (path: string): string[] => {
    const prefix = joinPath(path) === "." ? "" : `${joinPath(path)}/`
    const below = Object.keys(files).filter((name) => name.startsWith(prefix))
    return [...new Set(below.map((name) => name.slice(prefix.length).replace(/\/.*/, "/")))].toSorted()
  }
  let step = flow.next()
  while (!step.done) {
    const ask = step.value
    let answer: unknown = null
    if (ask.type === "out") output[ask.stream] += ask.text
    else if (ask.type === "keep") files[joinPath(ask.path)] = ask.text
    else if (ask.type === "variable") answer = variables[ask.name] ?? null
    else if (ask.type === "instant") answer = now
    else if (ask.type === "draw") answer = 1
    else if (ask.type === "folder") answer = namesIn(ask.path).length > 0 ? namesIn(ask.path) : missing
    else if (ask.type === "file")
      answer = files[joinPath(ask.path)] ?? (namesIn(ask.path).length > 0 ? { problem: "is a directory" } : missing)
    else throw new Error(`the command is not offline: it asked for ${ask.type}`)
    step = flow.next(answer)
  }
  return { ...output, exit: step.value }
}

/** Whether a program is on the PATH in a version that `version` matches. */
export const isInstalled = (program: string, version: RegExp): boolean =>
  version.test(runInstalled(program, ["version"], {}).stdout)

/**
 * Runs a real program on a copy of `files`, without the user's clusters or settings. Pass only commands that need no
 * server: with an empty kubeconfig, Helm falls back to localhost:8080.
 */
export function runInstalled(program: string, argv: readonly string[], files: Files): ToolResult {
  const folder = mkdtempSync(join(tmpdir(), "orrery-tool-"))
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), byteArrayOf(text))
    }
    const env = { PATH: process.env["PATH"], HOME: folder, KUBECONFIG: join(folder, "kubeconfig") }
    const { stdout, stderr, status, error } = spawnSync(program, argv, { cwd: folder, env, encoding: "utf8" })
    if (error) return { stdout: "", stderr: error.message, exit: -1 }
    return { stdout, stderr: stderr.replaceAll(folder, "/work"), exit: status ?? -1 }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

export const readTree = (folder: string): Files =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [relative(folder, path).replaceAll("\\", "/"), readFileSync(path, "utf8")]),
  )
