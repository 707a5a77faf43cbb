#!/usr/bin/env node
// An installed package runs the bundle in lib/. A clone runs start.ts, on a newer Node if necessary.
import { spawn } from "node:child_process"
import { existsSync } from "node:fs"
import module, { createRequire } from "node:module"
import { constants } from "node:os"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"

const [major, minor] = process.versions.node.split(".").map(Number)
const runsTypeScript = major >= 24 || (major === 22 && minor >= 18) || (major === 23 && minor >= 6)

const start = fileURLToPath(new URL("start.ts", import.meta.url))
const bundle = new URL("../../lib/cli/main.js", import.meta.url)

if (major < 20 || (major === 20 && minor < 19)) {
  console.error(`orrery: Node 20.19 or later is required, but this is Node ${process.versions.node}.`)
  process.exitCode = 1
} else if (!existsSync(start)) {
  if (existsSync(bundle)) await import(bundle.href)
  else {
    console.error("orrery: the package was not built. Install it again without --ignore-scripts, or from a tarball.")
    process.exitCode = 1
  }
} else if (runsTypeScript) {
  module.enableCompileCache(fileURLToPath(new URL("../../lib/cache/node", import.meta.url)))
  await import("./start.ts")
} else {
  const node = installedNode()
  if (node) {
    const child = spawn(node, [import.meta.filename, ...process.argv.slice(2)], { stdio: "inherit" })
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal))
    child.on("error", ({ message }) => {
      console.error(`orrery: cannot start ${node}: ${message}`)
      process.exitCode = 1
    })
    child.on("exit", (status, signal) => (process.exitCode = status ?? 128 + constants.signals[signal]))
  } else {
    console.error(
      `orrery: Node ${process.versions.node} cannot run TypeScript. Run \`npm ci\` in the clone to install a version that can.`,
    )
    process.exitCode = 1
  }
}

/** The binary of the `node` dev dependency, if it is installed. */
function installedNode() {
  try {
    const folder = dirname(createRequire(import.meta.url).resolve("node/package.json"))
    return ["node", "node.exe"].map((name) => join(folder, "bin", name)).find(existsSync)
  } catch {
    return undefined
  }
}
