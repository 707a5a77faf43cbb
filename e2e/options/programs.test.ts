// Every program of a real system, and every builtin and option of the real bash, runs or says that it is not simulated.
import { spawnSync } from "node:child_process"
import { describe, expect, it } from "vitest"
import { seconds } from "../../src/core/base/time.ts"
import { Session } from "../../src/dev/testing/case-runner.ts"
import { realPrograms } from "../../src/machine/shell/commands/system-programs.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"

const looksAbsent = /not found|not on this laptop|no such file or directory$/im
/** These would end the session. */
const disruptive = new Set("halt init killall5 poweroff reboot shutdown telinit".split(" "))

const run = (session: Session, text: string, machine?: string): string =>
  session.execute({ machine, text, typed: [], edits: [] })

/** A script that names each program that `command -v` does not find, or that looks absent when it runs. */
const probe = (names: readonly string[]): string =>
  [...new Set(names)]
    .map((name) => {
      const call = disruptive.has(name)
        ? ""
        : `timeout 1 ${name} --no-such-option 2>&1 < /dev/null | head -n 2 | sed 's|^|${name}: |'`
      return `command -v ${name} > /dev/null || echo ${name}: not found by command -v\n${call}\n`
    })
    .join("")

function absentIn(output: string): readonly string[] {
  expect(output).toMatch(/\[exit 0\]$/)
  return output.split("\n").filter((line) => looksAbsent.test(line) && !line.includes("no-such-option"))
}

/** The packages of netshoot's Dockerfile, by their best-known programs. */
const netshoot =
  `ab arping bash birdc brctl calicoctl conntrack ctop curl dhcping dig drill ethtool file fortio fping git grpcurl
  htpasswd http iftop ip iperf iperf3 ipset iptables iptables-save iptraf-ng ipvsadm jq lsblk ltrace mtr nc nft ngrep nmap
  nping nsenter nslookup openssl oping perl pip python3 scapy snmpget socat speedtest-cli ss ssh ssh-keygen strace swaks tc
  tcpdump tcptraceroute telnet termshark tracepath trip tshark vim websocat zsh`.split(/\s+/)

describe("programs", () => {
  it.each([
    ["busybox:1.37", realPrograms("busybox")],
    ["alpine:3.22", realPrograms("alpine")],
    ["debian:12", realPrograms("debian")],
    ["ubuntu:24.04", realPrograms("ubuntu")],
    ["rockylinux:9", realPrograms("rhel")],
    ["nicolaka/netshoot", netshoot],
  ])("of %s @slow", (image, names) => {
    const session = new Session(defaultTopology)
    run(session, `kubectl run tools --image=${image} -- sleep 1d`)
    session.advance(seconds(30))
    expect(absentIn(run(session, `kubectl exec -i tools -- sh -s <<'END'\n${probe(names)}END`))).toEqual([])
    expect(run(session, "kubectl exec tools -- sh -c 'kubctl; true'")).toMatch(looksAbsent)
  })

  it.each([undefined, "node-1"])("of the machine %s @medium", (machine) => {
    const session = new Session(defaultTopology)
    expect(absentIn(run(session, probe(realPrograms("server")).trimEnd(), machine))).toEqual([])
    expect(run(session, "kubctl", machine)).toMatch(looksAbsent)
  })
})

const realBash = (script: string): readonly string[] =>
  spawnSync("bash", ["-c", script], { encoding: "utf8" }).stdout?.split("\n").filter(Boolean) ?? []

describe.skipIf(realBash("compgen -b").length === 0)("the real bash's (needs bash) @slow", () => {
  it("builtins and keywords", () => {
    const session = new Session(defaultTopology)
    const builtins = realBash("compgen -b")
    const outputs = builtins.map((name) => `${name}: ${run(session, `bash -c '${name}' < /dev/null`)}`)
    expect(outputs.filter((output) => looksAbsent.test(output))).toEqual([])
    const kinds = [
      ...builtins.map((name) => [name, "builtin"]),
      ...realBash("compgen -k").map((name) => [name, "keyword"]),
    ]
    expect(kinds.filter(([name, kind]) => run(session, `type -t '${name}'`) !== `${kind}\n[exit 0]`)).toEqual([])
  })

  it("options", () => {
    const session = new Session(defaultTopology)
    const calls = [
      ...realBash("compgen -A setopt").map((name) => `set -o ${name}`),
      ...Array.from("abefhkmnptuvxBCEHPT", (letter) => `set -${letter}`),
      ...realBash("compgen -A shopt").map((name) => `shopt -s ${name}`),
    ]
    const accepted = calls.filter((call) => !run(session, `bash -c '${call}'`).includes("not simulated"))
    // differential.txt in src/machine/terminal/ compares what these do.
    expect(accepted.map((call) => call.replace(/^set (-o )?/, "")).join(" ")).toBe(
      "allexport errexit errtrace functrace noglob nounset pipefail xtrace -a -e -f -u -x -E -T",
    )
  })
})
