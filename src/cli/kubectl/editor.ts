import { spawn } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { basename, join } from "node:path"
import { decodeText } from "../../core/base/decode-text.ts"

/**
 * Opens the text in the user's editor. Returns the saved text, or null if the editor could not be run or exited with an
 * error.
 */
export async function edit(
  variables: Readonly<Record<string, string | undefined>>,
  name: string,
  text: string,
): Promise<string | null> {
  const folder = mkdtempSync(join(tmpdir(), "kubectl-edit-"))
  const path = join(folder, basename(name))
  try {
    writeFileSync(path, text, { mode: 0o600 })
    const isWindows = process.platform === "win32"
    const editor = variables["KUBE_EDITOR"] || variables["EDITOR"] || (isWindows ? "notepad" : "vi")
    // The editor may have arguments and quotes, so a shell runs it. Passing the path in a variable avoids escaping it.
    const child = spawn(`${editor} "${isWindows ? "%ORRERY_EDIT_FILE%" : "$ORRERY_EDIT_FILE"}"`, {
      shell: true,
      stdio: "inherit",
      env: { ...process.env, ORRERY_EDIT_FILE: path },
    })
    const code = await new Promise((resolve) => child.on("exit", resolve).on("error", () => resolve(-1)))
    return code === 0 ? decodeText(readFileSync(path)) : null
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
