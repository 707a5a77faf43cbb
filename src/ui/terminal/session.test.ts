import headless from "@xterm/headless"
import { expect, test } from "vitest"
import { micros } from "../../base/time.ts"
import type { Candidate, TerminalOutput } from "../../protocol/protocol.ts"
import { History } from "./history.ts"
import { Session } from "./session.ts"
import type { Outside } from "./session-contract.ts"
import { widths } from "./width-of-screen.ts"

const { Terminal } = headless
const branchOf = (id: number, parent?: number, forkedAt = 0) => ({
  id,
  name: "",
  parent,
  forkedAt: micros(forkedAt),
  end: micros(1_000),
  inputs: 0,
})

/** A session on a headless terminal, with a fake world that the test controls. */
class Desk implements Outside {
  readonly asked: string[] = []
  readonly terminal = new Terminal({ cols: 60, rows: 20, allowProposedApi: true, convertEol: true })
  readonly session: Session
  hear: (output: TerminalOutput | undefined) => void = () => {}
  candidates: readonly Candidate[] = []
  branch = 1
  now = 100
  branches = [branchOf(1)]
  last = true
  answer: (text: string | null) => void = () => {}
  #count = 0

  constructor(host?: string, history = new History(`test ${Math.random()}`)) {
    this.terminal.unicode.register(widths)
    this.terminal.unicode.activeVersion = widths.version
    this.session = new Session(this, history, host)
    this.session.attach({ columns: 60, rows: 20, write: (data) => this.terminal.write(data) })
  }

  run(line: string, shell: string, hear: Desk["hear"]): string {
    this.hear = hear
    this.asked.push(`run ${line} in ${shell}`)
    return `run-${++this.#count}`
  }

  interrupt = (run: string) => void this.asked.push(`interrupt ${run}`)
  type = (run: string, text: string) => void this.asked.push(`type ${run} ${JSON.stringify(text)}`)
  eof = (run: string) => void this.asked.push(`eof ${run}`)
  edited = (run: string, text: string | null) => void this.asked.push(`edited ${run} ${text}`)
  download = async (url: string) => {
    this.asked.push(`download ${url}`)
    return url.endsWith("/blocked") ? { problem: "blocked" } : { text: "kind: Pod" }
  }
  downloaded = (run: string, text: string | null) => void this.asked.push(`downloaded ${run} ${text}`)
  complete = async (_shell: string, line: string, cursor: number) => ({
    from: line.lastIndexOf(" ", cursor - 1) + 1,
    candidates: this.candidates,
  })
  edit = () => ({
    text: new Promise<string | null>((resolve) => (this.answer = resolve)),
    close: () => this.asked.push("closed the editor"),
  })
  moment = () => ({ branch: this.branch, now: micros(this.now), branches: this.branches })
  #shells = 0
  newShell = () => `shell-${++this.#shells}`
  close = () => !this.last
  words = {
    pasteTooLong: ({ lines }: { readonly lines: number }) => `(only ${lines} lines)`,
    tooLong: () => "(too long)",
    lost: () => "(no power)",
    notDownloaded: (_url: string, problem = "not typed") => `(${problem})`,
  }

  print = (text: string) => this.hear({ type: "terminal/out", run: "", stream: "stdout", text })
  end = (exit = 0, directory?: string) =>
    this.hear({ type: "terminal/end", run: "", exit, ...(directory === undefined ? {} : { directory }) })

  at(now: number, branch = this.branch): void {
    this.now = now
    this.branch = branch
    this.session.moved()
  }

  async screen(): Promise<string> {
    await new Promise<void>((resolve) => this.terminal.write("", resolve))
    const { active } = this.terminal.buffer
    const lines = Array.from({ length: active.length }, (_, i) => active.getLine(i)?.translateToString(true) ?? "")
    return lines.join("\n").trimEnd()
  }
}

test("runs a command, prints its output, and shows the new directory in the prompt", async () => {
  const desk = new Desk()
  desk.session.press("cd /tmp\r")
  expect(desk.asked).toEqual(["run cd /tmp in shell-1"])
  expect(await desk.screen()).toBe("learner@laptop:~$ cd /tmp")
  desk.print("one\ntwo")
  desk.end(0, "/home/learner/web")
  expect(await desk.screen()).toBe("learner@laptop:~$ cd /tmp\none\ntwolearner@laptop:~/web$")
})

test("sends typed lines to a running command, and echoes them after its output", async () => {
  const desk = new Desk()
  desk.session.press("read name\r")
  desk.print("Name: ")
  desk.session.press("Ada")
  desk.print("(hurry) ")
  expect(await desk.screen()).toBe("learner@laptop:~$ read name\nName: (hurry) Ada")
  desk.session.press("\r\x04")
  expect(desk.asked.slice(1)).toEqual(['type run-1 "Ada\\n"', "eof run-1"])
  desk.print("Hello\n")
  expect(await desk.screen()).toBe("learner@laptop:~$ read name\nName: (hurry) Ada\nHello")
})

test("lines that a command did not read run after it, and an unfinished one waits at the prompt", async () => {
  const desk = new Desk()
  desk.session.press("sleep 1\rls\rpwd\recho ha")
  desk.hear({ type: "terminal/end", run: "", exit: 0, unread: "ls\npwd\n" })
  desk.end()
  desk.end()
  expect(desk.asked.filter((each) => each.startsWith("run"))).toEqual(
    ["sleep 1", "ls", "pwd"].map((line) => `run ${line} in shell-1`),
  )
  expect(await desk.screen()).toMatch(/\$ ls\n.*\$ pwd\n.*\$ echo ha$/)
})

test("Ctrl-L keeps the prompt of a running program", async () => {
  const desk = new Desk()
  desk.session.press("ssh node-1\r")
  desk.print("Welcome\nroot@node-1:~# ")
  desk.session.press("l\x0cs")
  expect(await desk.screen()).toBe("root@node-1:~# ls")
})

test("an inserted script waits for Enter, and then runs as one command", () => {
  const desk = new Desk()
  const script = "cd /tmp\nls"
  desk.session.write(script, script.length)
  expect(desk.asked).toEqual([])
  desk.session.press("\r")
  expect(desk.asked).toEqual([`run ${script} in shell-1`])
})

test("Ctrl-C discards the current line, and interrupts a running command", async () => {
  const desk = new Desk()
  desk.session.press("half\x03sleep 9\r\x03")
  expect(desk.asked).toEqual(["run sleep 9 in shell-1", "interrupt run-1"])
  desk.end(130)
  expect(await desk.screen()).toBe("learner@laptop:~$ half^C\nlearner@laptop:~$ sleep 9\n^C\nlearner@laptop:~$")
})

test("Tab completes, and lists the candidates on the second press", async () => {
  const desk = new Desk()
  desk.candidates = [
    { text: "pods", what: "Pod" },
    { text: "podtemplates", what: "PodTemplate" },
  ]
  desk.session.press("get p\t")
  await desk.screen()
  desk.session.press("\t")
  await desk.screen()
  expect(await desk.screen()).toBe(
    "learner@laptop:~$ get pod\npods          Pod\npodtemplates  PodTemplate\nlearner@laptop:~$ get pod",
  )
  desk.candidates = [{ text: "pods" }]
  desk.session.press("s\t")
  await desk.screen()
  expect(desk.session.status.getState().text).toBe("get pods ")
})

test("ignores completions that arrive after the line has changed", async () => {
  const desk = new Desk()
  desk.candidates = [{ text: "pods" }]
  desk.session.press("get p\tx")
  await desk.screen()
  expect(desk.session.status.getState().text).toBe("get px")
})

test("runs pasted lines one at a time, and Ctrl-C discards the rest", async () => {
  const desk = new Desk()
  desk.session.press("\x1b[200~one\ntwo\nthree\x1b[201~")
  expect(desk.asked).toEqual(["run one in shell-1"])
  desk.end()
  desk.end()
  expect(desk.asked).toEqual(["run one in shell-1", "run two in shell-1"])
  expect(await desk.screen()).toMatch(/\$ three$/)
  desk.session.press("\x03\x1b[200~four\nfive\n\x1b[201~\x03")
  desk.end(130)
  expect(desk.asked.slice(2)).toEqual(["run four in shell-1", "interrupt run-3"])
})

test("Enter during the first pasted line also runs the last one", () => {
  const desk = new Desk()
  desk.session.press("\x1b[200~one\ntwo\x1b[201~\r")
  desk.end()
  expect(desk.asked).toEqual(["run one in shell-1", "run two in shell-1"])
})

test("treats a pasted here-document of any length as one command, and rejects a huge paste with a message", async () => {
  const desk = new Desk()
  desk.session.press("\x1b[200~cat <<EOF\nit's\nEOF\n\x1b[201~")
  expect(desk.asked).toEqual(["run cat <<EOF\nit's\nEOF in shell-1"])
  expect(await desk.screen()).toBe("learner@laptop:~$ cat <<EOF\n> it's\n> EOF")
  const other = new Desk()
  other.session.press(`\x1b[200~${"echo\n".repeat(100_000)}\x1b[201~`)
  expect(await other.screen()).toMatch(/^learner@laptop:~\$ ?\n\(only 5000 lines\)\nlearner@laptop:~\$$/)
  expect(other.asked).toEqual([])
  const manifest = "kind: ConfigMap\n---\n".repeat(2_000)
  other.session.press(`cat - <<-'EOF'\r\x1b[200~${manifest}\tEOF\nnext\n\x1b[201~`)
  expect(other.asked).toEqual([`run cat - <<-'EOF'\n${manifest}EOF in shell-1`])
})

test("waits for the user to edit a text, and returns the result to the command", async () => {
  const desk = new Desk()
  desk.session.press("kubectl edit pod web\r")
  desk.hear({ type: "terminal/edit", run: "run-1", name: "web.yaml", text: "kind: Pod" })
  expect(desk.session.status.getState().mode).toMatchObject({ type: "editing", name: "web.yaml" })
  desk.answer("kind: Changed")
  await desk.screen()
  expect(desk.asked.slice(1)).toEqual(["edited run-1 kind: Changed"])
  expect(desk.session.status.getState().mode.type).toBe("running")
  desk.hear({ type: "terminal/edit", run: "run-1", name: "web.yaml", text: "again" })
  desk.session.press("\x03")
  expect(desk.asked.slice(2)).toEqual(["closed the editor", "interrupt run-1"])
})

test("after a seek, shows the output up to that time", async () => {
  const desk = new Desk()
  desk.session.press("one\r")
  desk.print("first\n")
  desk.end()
  desk.at(200)
  desk.session.press("two\r")
  desk.print("second\n")
  desk.end(0, "/etc")
  desk.at(300)
  desk.session.press("half")
  const whole = "learner@laptop:~$ one\nfirst\nlearner@laptop:~$ two\nsecond\nlearner@laptop:/etc$ half"
  expect(await desk.screen()).toBe(whole)
  // Output that arrives with the frame of an earlier time was printed before the seek.
  desk.print("late\n")
  desk.at(250)
  expect(await desk.screen()).toBe("learner@laptop:~$ one\nfirst\nlearner@laptop:~$ half")
  desk.at(150)
  expect(await desk.screen()).toBe("learner@laptop:~$ half")
  desk.at(300)
  expect(await desk.screen()).toBe(whole.replace("second\n", "second\nlate\n"))
  // A command entered in the past forks a branch, which the page learns of slightly later.
  desk.at(250)
  desk.session.press("\r")
  desk.at(260, 2)
  desk.branches.push(branchOf(2, 1, 250))
  desk.at(270)
  desk.print("other\n")
  desk.end()
  desk.at(280)
  expect(await desk.screen()).toBe("learner@laptop:~$ one\nfirst\nlearner@laptop:~$ half\nother\nlearner@laptop:~$")
  desk.at(400, 1)
  expect(await desk.screen()).toBe(whole.replace("second\n", "second\nlate\n").replace("half", "").trimEnd())
})

test("restarts in the home directory with a message when its machine loses power", async () => {
  const desk = new Desk("node-1")
  desk.session.press("cd /etc\r")
  desk.end(0, "/etc")
  desk.session.press("sleep 9\r")
  desk.hear({ type: "terminal/end", run: "", exit: 255, lost: true })
  expect(await desk.screen()).toBe("root@node-1:~# cd /etc\nroot@node-1:/etc# sleep 9\n(no power)\nroot@node-1:~#")
})

test("interrupts a command that a seek abandoned before it runs the next one", () => {
  const desk = new Desk()
  desk.session.press("sleep 100\r")
  desk.end(130)
  desk.session.press("next\r")
  expect(desk.asked).toEqual(["run sleep 100 in shell-1", "interrupt run-1", "interrupt run-1", "run next in shell-1"])
})

test("restores the output and the unfinished line when reattached", async () => {
  const desk = new Desk()
  desk.session.press("one\r")
  desk.print("first\n")
  desk.session.detach()
  desk.print("more\n")
  desk.end()
  desk.session.press("half")
  desk.session.attach({ columns: 60, rows: 20, write: (data) => desk.terminal.write(data) })
  expect(await desk.screen()).toBe("learner@laptop:~$ one\nfirst\nmore\nlearner@laptop:~$ half")
})

test("starts a new shell in the home directory when the last one exits", async () => {
  const desk = new Desk("node-1")
  desk.session.press("cd /etc\r")
  desk.end(0, "/etc")
  desk.session.press("\x04")
  desk.session.press("pwd\r")
  expect(desk.asked).toEqual(["run cd /etc in shell-1", "run pwd in shell-2"])
  expect(await desk.screen()).toBe("root@node-1:~# cd /etc\nroot@node-1:/etc# exit\nroot@node-1:~# pwd")
})

test("recalls earlier commands with the up arrow, even in a new session", () => {
  const history = new History("shared")
  const desk = new Desk(undefined, history)
  desk.session.press("kubectl get pods\r")
  desk.end()
  const other = new Desk(undefined, history)
  other.session.press("\x1b[A\r")
  expect(other.asked).toEqual(["run kubectl get pods in shell-1"])
})

test("handles ten thousand lines of output, up to the scrollback limit", async () => {
  const desk = new Desk()
  desk.session.press("seq 10000\r")
  for (let i = 0; i < 10; i++) desk.print(Array.from({ length: 1_000 }, (_, j) => `${i * 1_000 + j}\n`).join(""))
  desk.end()
  expect(await desk.screen()).toMatch(/9998\n9999\nlearner@laptop:~\$$/)
})

test("downloads only from hosts that were typed, and otherwise takes the text from the editor", async () => {
  const desk = new Desk()
  const settle = () => new Promise((resolve) => setTimeout(resolve))
  desk.session.enter("kubectl apply -f https://k8s.io/pod.yaml")
  desk.asked.length = 0
  for (const url of ["https://k8s.io/pod.yaml", "https://k8s.io/blocked", "https://other.test/pod.yaml"]) {
    desk.hear({ type: "terminal/download", run: "", url })
    await settle()
    desk.answer("pasted")
    await settle()
  }
  expect(desk.asked).toEqual([
    "download https://k8s.io/pod.yaml",
    "downloaded run-1 kind: Pod",
    "download https://k8s.io/blocked",
    "downloaded run-1 pasted",
    "downloaded run-1 pasted",
  ])
})
