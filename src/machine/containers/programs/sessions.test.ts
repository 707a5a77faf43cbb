import { beforeAll, expect, it } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

let laptop: Laptop

beforeAll(() => {
  laptop = new Laptop({ nodes: 1 })
  laptop.exec("kubectl run web --image=nginx:1.27; kubectl run box --image=busybox:1.37 -- sleep 3600")
  laptop.run(20)
})

/** Runs `kubectl exec`, types each text a second after the one before, and returns the output. */
function exec(args: string, ...typed: readonly string[]): string {
  const run = laptop.enter(`kubectl exec ${args}`, { shell: "1" })
  laptop.run(1)
  for (const text of typed) {
    laptop.send(text === "^C" ? { type: "terminal/interrupt", run } : { type: "terminal/type", run, text: `${text}\n` })
    laptop.run(1)
  }
  return laptop.output(run)
}

it("makes a shell that a script starts interactive, as k9s needs", () => {
  const command = "sh -c 'command -v bash >/dev/null && exec bash || exec sh'"
  expect(exec(`-it web -- ${command}`, "hostname", "exit 3")).toMatch(/^root@web:\/# web\nroot@web:\/# .*\n?\[3\]$/)
  expect(exec(`-it box -- ${command}`, "hostname", "exit")).toBe("/ # box\n/ # [0]")
})

it("returns to the outer shell, which keeps its directory and the lines that were typed ahead", () => {
  expect(exec("-it web -- sh", "bash", "cd /tmp", "exit\npwd", "exit")).toBe(
    "/ # root@web:/# root@web:/tmp# / # /\n/ # [0]",
  )
})

it("interrupts only the command of the innermost shell", () => {
  expect(exec("-it web -- sh -c 'bash; echo left'", "sleep 100", "^C", "echo $?", "exit")).toMatch(
    /# 130\nroot@web:\/# left\n\[0\]$/,
  )
})

it("shows no prompt in a shell that reads a pipe or a file", () => {
  expect(exec("-it box -- sh -c 'echo hostname | sh; sh </dev/null; echo done'")).toBe("box\ndone\n[0]")
})
