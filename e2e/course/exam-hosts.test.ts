// How an exam is entered: ssh from the base machine as an ordinary user, and sudo for root's work.
import { beforeAll, describe, expect, test } from "vitest"
import { seconds } from "../../src/core/base/time.ts"
import { BaseTerminal } from "../../src/world/cluster/base-terminal.ts"
import { boot, type HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"
import { typedSolution } from "../../src/world/scenarios/typed-solution.ts"

let start: HeadlessCluster

beforeAll(() => {
  start = boot({ ...defaultTopology, profile: 4, zones: 1, nodes: 1, examHosts: true })
})

function terminalAfter(...commands: readonly string[]): BaseTerminal {
  const terminal = new BaseTerminal(start.fork())
  for (const command of commands) terminal.enter(command)
  return terminal
}

test.each(["kubectl get nodes", "k get nodes", "yq .", "curl node-1"])("the base machine cannot run %s", (command) => {
  expect(terminalAfter().run(command)).toEqual({ code: 127, output: expect.stringContaining("command not found") })
})

test("root cannot log in", () => {
  const output = "root@node-1: Permission denied (publickey).\n"
  expect(terminalAfter().run("ssh root@node-1")).toEqual({ code: 255, output })
})

test("sudo cannot change the directory, because cd is no program", () => {
  const output = `sudo: cd: command not found
sudo: "cd" is a shell built-in command, it cannot be run directly.
sudo: the -s option may be used to run a privileged shell.
sudo: the -D option may be used to run a command in a specific directory.
`
  expect(terminalAfter("ssh node-1").run("sudo cd /root")).toEqual({ code: 1, output })
})

test.each([
  ["node-1", "sudo k get nodes", "k"],
  ["client", "sudo -E A=1 k get nodes", "k"],
  ["node-1", "sudo sytemctl status", "sytemctl"],
])("on %s, %s finds no program", (host, command, name) => {
  const output = `sudo: ${name}: command not found\n`
  expect(terminalAfter(`ssh ${host}`).run(command)).toEqual({ code: 1, output })
})

test.each([
  "sudo A=1 printenv A",
  "sudo true",
  "sudo sleep 1",
  "sudo /usr/bin/id",
  "sudo kubectl version --client",
  "sudo mine",
])("%s finds its program", (command) => {
  const script = "echo true | sudo tee /usr/local/bin/mine; sudo chmod +x /usr/local/bin/mine"
  expect(terminalAfter("ssh node-1", script).run(command).code).toBe(0)
})

test("ssh writes a file of many lines with as many events as a file of one", () => {
  const [one, many] = [1, 2_000].map((count) => {
    const cluster = start.fork()
    let events = 0
    cluster.kernel.observer = { handled: () => (events += 1) }
    const line = "ssh node-1 'cat > /tmp/file; wc -l < /tmp/file'"
    expect(cluster.command(line, { stdin: "# comment\n".repeat(count) }).output).toBe(`${count}\n`)
    return events
  })
  expect(one).toBeGreaterThan(0)
  expect(many).toBe(one)
})

test("sudo !! says that it is not simulated", () => {
  expect(terminalAfter("ssh node-1", "ls").run("sudo !!").output).toContain("!!: not simulated")
})

describe.each(["client", "node-1", "control-plane"])("on %s", (host) => {
  test("the learner is an ordinary user with kubectl, until sudo -i", () => {
    const terminal = terminalAfter(`ssh ${host}`)
    const identity = "echo $(id -u) $(hostname) $PWD; k get namespace default -o name"
    expect([terminal.prompt, terminal.enter(identity)]).toEqual([
      `learner@${host}:~$ `,
      `1000 ${host} /home/learner\nnamespace/default\n`,
    ])
    terminal.enter("sudo -i")
    expect([terminal.prompt, terminal.enter(identity)]).toEqual([
      `root@${host}:~# `,
      `0 ${host} /root\nnamespace/default\n`,
    ])
    terminal.enter("exit")
    expect(terminal.enter("whoami")).toBe("learner\n")
    expect(terminal.enter("exit")).toBe(`Connection to ${host} closed.\n`)
  })

  test("aliases and variables from other shells are gone", () => {
    const define = "alias kk=kubectl; export do=yaml"
    const terminal = terminalAfter(define, `ssh ${host}`, define, "exit", `ssh ${host}`)
    expect(terminal.enter('echo "[$do]"; kk')).toBe("[]\nbash: kk: command not found\n")
    terminal.enter(define)
    expect(terminal.enter("sudo printenv do; sudo -E printenv do")).toBe("yaml\n")
  })

  test.each([[[]], [["sudo -i"]]])("ssh is refused after %j", (before) => {
    const { code, output } = terminalAfter(`ssh ${host}`, ...before).run("ssh node-1")
    expect([code, output]).toEqual([255, expect.stringContaining("nested ssh is not supported")])
  })

  test.each([
    "echo x > /etc/new",
    "echo x >> /etc/hosts",
    "sudo echo x > /etc/new",
    "mkdir /var/new",
    "cd /root",
    "rm /etc/hosts",
  ])("%s is denied", (command) => {
    const { code, output } = terminalAfter(`ssh ${host}`).run(command)
    expect([code, output]).toEqual([1, expect.stringContaining("Permission denied")])
  })
})

test.each([
  ["cat /etc/kubernetes/admin.conf", 1, "cat: /etc/kubernetes/admin.conf: Permission denied"],
  ["cat /etc/kubernetes/pki/ca.key", 1, "Permission denied"],
  ["grep image /etc/kubernetes/manifests/etcd.yaml", 2, "Permission denied"],
  ["ls /var/lib/etcd", 2, "Permission denied"],
  ["sed -i s/zzz/y/ /var/lib/kubelet/config.yaml", 4, "Permission denied"],
  [
    "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes",
    1,
    "open /etc/kubernetes/admin.conf: permission denied",
  ],
  ["systemctl restart kubelet", 1, "Failed to restart kubelet.service: Interactive authentication required."],
  ["systemctl daemon-reload", 1, "Interactive authentication required."],
  ["systemctl reset-failed kubelet", 1, "failed state of unit kubelet.service: Interactive authentication required."],
  ["ls /var/log/pods", 2, "Permission denied"],
  ["ls /var/lib/kubelet/pods", 2, "Permission denied"],
  ["crictl ps", 1, "containerd.sock: connect: permission denied"],
  ["apt-get update", 100, "E: Unable to lock directory /var/lib/apt/lists/"],
  ["apt install -y kubeadm --allow-change-held-packages", 100, "(/var/lib/dpkg/lock-frontend), are you root?"],
  ["apt-mark unhold kubeadm", 100, "Are you root?"],
  ["kubeadm upgrade plan", 1, "open /etc/kubernetes/admin.conf: permission denied"],
  ["kubeadm certs renew apiserver", 1, "open /etc/kubernetes/pki/ca.key: permission denied"],
  ["kubeadm reset --force", 1, "[ERROR IsPrivilegedUser]: user is not running as root"],
  ["sysctl -w net.ipv4.ip_forward=1", 1, 'permission denied on key "net.ipv4.ip_forward"'],
  ["iptables -L", 4, "Permission denied (you must be root)"],
])("%s works only with sudo", (command, code, message) => {
  const terminal = terminalAfter("ssh control-plane")
  expect(terminal.run(command)).toEqual({ code, output: expect.stringContaining(message) })
  expect(terminal.run(`sudo ${command}`).code).toBe(0)
})

test.each(["systemctl status kubelet", "cat /etc/kubernetes/pki/ca.crt", "apt-mark showhold", "kubeadm version"])(
  "%s needs no sudo",
  (command) => expect(terminalAfter("ssh control-plane").run(command).code).toBe(0),
)

test("systemctl edit is refused before it opens an editor", () => {
  const terminal = terminalAfter("ssh node-1")
  const file = "/etc/systemd/system/kubelet.service"
  expect(terminal.enter("EDITOR=echo systemctl edit kubelet; EDITOR=echo systemctl edit --full kubelet")).toBe(
    `Failed to create parent directories for '${file}.d/override.conf': Permission denied\n` +
      `Failed to create temporary file for '${file}': Permission denied\n`,
  )
})

test.each(["sudo -i", "sudo su -", "sudo /bin/bash"])("after %s, git can write to root's home", (command) => {
  const terminal = terminalAfter("ssh client", command)
  expect(terminal.run("git config --global user.name Ada; cat /root/.gitconfig").output).toContain("name = Ada")
})

test("a file's mode decides, and not its path", () => {
  const terminal = terminalAfter("ssh control-plane", "sudo chmod 644 /etc/kubernetes/admin.conf")
  expect(terminal.run("cat /etc/kubernetes/admin.conf").code).toBe(0)
  terminal.enter("echo x > mine; sudo chown root mine; sudo chmod 600 mine")
  expect(terminal.run("cat mine").code).toBe(1)
})

test("only root reads the system's journal", () => {
  const terminal = terminalAfter("ssh node-1")
  expect(terminal.enter("journalctl -u kubelet")).toContain("-- No entries --")
  expect(terminal.enter("sudo journalctl -u kubelet")).toContain("kubelet[")
})

test("Ctrl-C ends a command of root's shell, and not that shell", () => {
  const cluster = start.fork()
  const terminal = new BaseTerminal(cluster)
  for (const command of ["ssh node-1", "sudo -i"]) terminal.enter(command)
  cluster.type("base", "sleep 1000\n")
  cluster.run(seconds(1))
  cluster.interrupt("base")
  cluster.run(seconds(1))
  expect(terminal.enter("whoami")).toBe("root\n")
})

test("a solution is shown with the logins that its commands need", () => {
  const commands = [
    { line: "kubectl drain node-3" },
    { node: "node-3", line: "reboot" },
    { node: "node-1", line: "id" },
  ]
  expect(typedSolution([...commands, { line: "ssh node-2 id" }], "node-3").split("\n")).toEqual([
    "ssh node-3",
    "kubectl drain node-3",
    "sudo -i",
    "reboot",
    "exit",
    "exit",
    "ssh node-1",
    "sudo -i",
    "id",
    "exit",
    "exit",
    "ssh node-2 id",
  ])
})
