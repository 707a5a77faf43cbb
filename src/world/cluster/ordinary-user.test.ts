// What the ordinary user of an exam's simulated machines may do, and what sudo changes.
import { beforeAll, describe, expect, test } from "vitest"
import { BaseTerminal } from "./base-terminal.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

let start: HeadlessCluster

beforeAll(() => {
  start = boot({ ...defaultTopology, profile: 4, zones: 1, nodes: 1, examHosts: true })
})

function terminalAfter(...commands: readonly string[]): BaseTerminal {
  const terminal = new BaseTerminal(start.fork())
  for (const command of commands) terminal.enter(command)
  return terminal
}

const swapFile = "sudo fallocate -l 64M /swap; sudo chmod 600 /swap; sudo mkswap /swap"

describe("on a node", () => {
  test.each([
    ["true", "modprobe ip_vs_rr", 1, "could not insert 'ip_vs_rr': Operation not permitted"],
    ["sudo modprobe ip_vs_rr", "modprobe -r ip_vs_rr", 1, "could not remove 'ip_vs_rr': Operation not permitted"],
    ["sudo modprobe ip_vs_rr", "rmmod ip_vs_rr", 1, "could not remove module ip_vs_rr: Operation not permitted"],
    [swapFile, "swapon /swap", 255, "cannot open /swap: Permission denied"],
    [`${swapFile}; sudo swapon /swap`, "swapoff -a", 16, "Not superuser."],
    ["true", "conntrack -L", 1, "you must be root"],
    ["true", "iptables-save", 4, "Permission denied (you must be root)"],
    ["true", "ip route add 10.9.0.0/24 via 10.0.0.1", 2, "RTNETLINK answers: Operation not permitted"],
    ["true", "kubeadm config images pull", 1, "containerd.sock: connect: permission denied"],
    ["true", "pkill -0 kubelet", 1, "failed: Operation not permitted"],
    ["true", "sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'", 1, "Permission denied"],
    ["true", "sh -c ': >> /etc/hosts'", 1, "Permission denied"],
    ["true", "apt-get remove -y containerd.io", 100, "are you root?"],
    ["true", "apt-get upgrade -y", 100, "are you root?"],
  ])("after %s, %s needs sudo", (before, command, code, message) => {
    const terminal = terminalAfter("ssh node-1", before)
    expect(terminal.run(command)).toEqual({ code, output: expect.stringContaining(message) })
    expect(terminal.run(`sudo ${command}`).code).toBe(0)
  })

  test.each([
    ["reboot", "Call to Reboot failed: Interactive authentication required."],
    ["poweroff", "Call to PowerOff failed: Interactive authentication required."],
    ["shutdown -r now", "Call to Reboot failed"],
    ["ctr images import a.tar", "connect: permission denied"],
    ["kubeadm init", "[ERROR IsPrivilegedUser]"],
  ])("%s is refused", (command, message) => {
    expect(terminalAfter("ssh node-1").run(command)).toEqual({ code: 1, output: expect.stringContaining(message) })
  })

  test.each(["ip route", "ip route get 10.0.0.1", "swapoff -a", "swapon --show", "journalctl -q", "echo >> /dev/null"])(
    "%s needs no sudo",
    (command) => expect(terminalAfter("ssh node-1").run(command).code).toBe(0),
  )

  test("a module that is loaded already can be asked for", () => {
    expect(terminalAfter("ssh node-1", "sudo modprobe ip_vs_rr").run("modprobe ip_vs_rr")).toEqual({
      code: 0,
      output: "",
    })
  })

  test("subshells and scripts keep the user", () => {
    expect(terminalAfter("ssh node-1").enter("(id -u); sh -c 'id -u'; echo $(whoami)")).toBe("1000\n1000\nlearner\n")
  })

  test("the learner owns their home and their kubeconfig", () => {
    expect(terminalAfter("ssh node-1").enter("stat -c '%U %a' ~ ~/.kube/config")).toBe("learner 750\nlearner 600\n")
  })

  test.each([
    ["sudo", "/home/learner root learner"],
    ["sudo -E", "/home/learner root learner kept"],
    ["sudo -i", "/root root learner"],
  ])("%s gives a command the directory and variables %j", (sudo, printed) => {
    const terminal = terminalAfter("ssh node-1", "export MINE=kept")
    expect(terminal.enter(`${sudo} sh -c 'echo $(pwd) $USER $SUDO_USER $MINE'`)).toBe(`${printed}\n`)
  })

  test.each([
    ["sudo -s", "root@node-1:/home/learner# "],
    ["sudo su", "root@node-1:/home/learner# "],
    ["sudo su -", "root@node-1:~# "],
    ["cd .kube", "learner@node-1:~/.kube$ "],
  ])("after %s, the prompt is %j", (command, prompt) => {
    expect(terminalAfter("ssh node-1", command).prompt).toBe(prompt)
  })

  test("the history starts with the saved lines, and has no command that ssh was given", () => {
    const terminal = terminalAfter("ssh node-1 'echo saved > .bash_history'", "ssh node-1", "pwd")
    expect(terminal.enter("history")).toBe("    1  saved\n    2  pwd\n    3  history\n")
    expect(terminal.enter("history 1")).toBe("    4  history 1\n")
  })
})

describe("on the client", () => {
  const rootsFiles = "sudo mkdir /opt/a; sudo touch /opt/a/open /opt/a/closed; sudo chmod 600 /opt/a/closed"

  test.each([
    ["cat /opt/a/closed", "Permission denied"],
    ["kubectl apply -f /opt/a/closed", "permission denied"],
    ["tee /opt/a/open < /dev/null", "Permission denied"],
    ["touch /opt/a/new", "Permission denied"],
    ["mkdir /opt/a/new", "Permission denied"],
    ["rm /opt/a/open", "Permission denied"],
    ["chmod 666 /opt/a/open", "Operation not permitted"],
    ["chown learner /opt/a/open", "Operation not permitted"],
    ["touch mine; chown root mine", "Operation not permitted"],
  ])("%s is refused", (command, message) => {
    const terminal = terminalAfter("ssh client", "sudo mkdir -p /opt", rootsFiles)
    expect(terminal.run(command)).toEqual({ code: 1, output: expect.stringContaining(message) })
  })

  test("the learner reads what a mode allows, and writes to /tmp", () => {
    const terminal = terminalAfter("ssh client", "sudo mkdir -p /opt", rootsFiles)
    expect(terminal.run("cat /opt/a/open && touch /tmp/a && chmod 600 /tmp/a && rm /tmp/a")).toEqual({
      code: 0,
      output: "",
    })
  })

  test("a node's tool says how to get to a node", () => {
    expect(terminalAfter("ssh client").run("crictl ps")).toEqual({
      code: 127,
      output: expect.stringContaining("not on this host: run it on a node: use exit, and then ssh NODE"),
    })
  })
})
