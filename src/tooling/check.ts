// `npm run check`: formatting, types, lint, import directions and dead code. Prints each check's result, and the output
// of those that fail.
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import { generate } from "./generate/generate.ts"

const checks = [
  { title: "formatting", command: "oxfmt", options: ["--check"] },
  { title: "import directions", command: "node", options: ["src/tooling/check-imports.ts", "src", "e2e"] },
  { title: "dead code", command: "knip", options: ["--config", "config/knip.jsonc", "--treat-config-hints-as-errors"] },
  // These use every core, so they come last: `npm test -- --all` builds the site during the others.
  { title: "types", command: "tsc", options: ["-b", "--pretty"] },
  { title: "lint", command: "oxlint", options: [] },
]

/** Runs every check, even after a failure, and returns the titles of those that failed. */
export function check(): { passed: number; failed: readonly string[] } {
  generate()
  const failed: string[] = []
  for (const { title, command, options } of checks) {
    const started = performance.now()
    // On Windows, npm installs tools as .cmd files, which only a shell can start.
    const result = spawnSync([command, ...options].join(" "), {
      shell: true,
      cwd: fileURLToPath(new URL("../..", import.meta.url)),
      encoding: "utf8",
    })
    const seconds = ((performance.now() - started) / 1000).toFixed(1)
    console.log(`${result.status === 0 ? "✓" : "✗"} ${title} (${seconds} s)`)
    if (result.status === 0) continue
    failed.push(title)
    console.log(result.error?.message ?? result.stdout + result.stderr)
  }
  return { passed: checks.length - failed.length, failed }
}

if (import.meta.main) process.exitCode = check().failed.length === 0 ? 0 : 1
