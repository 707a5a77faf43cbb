import { expect, it } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { TerminalOutput } from "../shell/terminal.ts"
import { LaptopScript } from "../../dev/testing/laptop-script.ts"

const laptop = new LaptopScript()

/** Runs a line until its editor opens. */
function open(line: string): { readonly run: string; readonly editor: unknown } {
  const run = laptop.enter(line)
  laptop.world.run((laptop.world.now + seconds(3)) as typeof laptop.world.now)
  const outputs = laptop.world.takeOutputs() as readonly TerminalOutput[]
  return { run, editor: outputs.find((output) => output.type === "terminal/edit")?.editor }
}

const editMap = "kubectl edit configmap kube-root-ca.crt"

it.each([
  ["echo 'set nu' > ~/.vimrc; vi a", { program: "vim", vimrc: "set nu\n", file: "writable" }],
  ["nano missing/a", { program: "nano", file: "unwritable" }],
  [editMap, { program: "vim", vimrc: "set nu\n", isDefault: true }],
  [`KUBE_EDITOR=vim ${editMap}`, { program: "vim", vimrc: "set nu\n" }],
  [`EDITOR=/bin/nano ${editMap}`, { program: "nano" }],
  [`KUBE_EDITOR=nano EDITOR=vim ${editMap}`, { program: "nano" }],
  [`ssh -t control-plane ${editMap}`, { program: "vim", isDefault: true }],
  ["ssh -t node-1 vim /etc/a", { program: "vim", file: "writable" }],
])("chooses the editor of %s", (line, expected) => {
  const { run, editor } = open(line)
  laptop.send({ type: "terminal/edited", run, text: null })
  expect(editor).toEqual(expected)
})

it.each(["", "ssh -t node-1 "])("writes the file while the editor of %svi stays open", (ssh) => {
  const { run } = open(`${ssh}vi notes`)
  for (const [text, more] of [
    ["first\n", { staysOpen: true }],
    ["second\n", { staysOpen: true }],
    ["last\n", {}],
  ] as const) {
    laptop.send({ type: "terminal/edited", run, text, ...more })
    laptop.run(1)
    expect(laptop.exec(`${ssh}cat notes`)).toContain(text)
  }
})

it("says which arguments it ignores, and does not take an option's value for the file", () => {
  const run = laptop.enter("vim -c 'set nu' +3 a b")
  laptop.world.run((laptop.world.now + seconds(1)) as typeof laptop.world.now)
  expect(laptop.world.takeOutputs()).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ text: "vim: options and further files are not simulated; ignoring -c set nu +3 b\n" }),
      expect.objectContaining({ type: "terminal/edit", name: "a" }),
    ]),
  )
  laptop.send({ type: "terminal/edited", run, text: null })
})

it("has k and yq on a node", () => {
  expect(laptop.exec("ssh node-1 'alias k; yq .kind /var/lib/kubelet/config.yaml'")).toMatch(
    /kubectl[^]*KubeletConfiguration/,
  )
})
