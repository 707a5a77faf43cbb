import { expect, test } from "vitest"
import { examBaseName } from "../../core/base/exam-hosts.ts"
import { loginPrompt, loginShell, sshUserOf } from "./logins.ts"
import type { Terminal } from "./machine.ts"

function terminalOn(hostName: string, facts: object, user = "learner") {
  const machine = { shell: () => ({ variables: { PATH: "/bin", HOME: "/" } }) }
  const context = { hostName, host: 2, machines: [{ spec: { facts: {} } }, { spec: { facts } }] }
  return { machine, context, state: { sessions: new Map([["ssh", { user }]]) } } as unknown as Terminal
}

const exam = { examHost: true }

test("in an exam, the base machine has the learner's key, and their sessions have none", () => {
  const terminals = [
    terminalOn("a", {}),
    terminalOn(examBaseName, exam),
    terminalOn("a", exam),
    terminalOn("a", exam, "root"),
  ]
  expect(terminals.map((terminal) => sshUserOf(terminal, "ssh"))).toEqual(["root", "learner", null, "root"])
})

test("a login starts in the user's home", () => {
  expect(loginShell(terminalOn("laptop", { hostname: "client" }), "learner")).toEqual({
    variables: {
      PATH: "/bin",
      HOME: "/home/learner",
      PWD: "/home/learner",
      USER: "learner",
      LOGNAME: "learner",
      HOSTNAME: "client",
    },
    directory: "/home/learner",
    uid: 1_000,
  })
})

test.each([
  [{}, 0, "/root", "root@a:~# "],
  [{}, 0, "/root/x", "root@a:/root/x# "],
  [exam, 0, "/root/x", "root@a:~/x# "],
  [exam, 0, "/rooted", "root@a:/rooted# "],
  [{ ...exam, hostname: "b" }, 1_000, "/home/learner", "learner@b:~$ "],
])("the prompt on a machine with %j, for user %i in %s", (facts, uid, directory, prompt) => {
  expect(loginPrompt(terminalOn("a", facts).context, { uid, directory })).toBe(prompt)
})
