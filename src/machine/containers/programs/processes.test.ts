import { describe, expect, it } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { Laptop } from "../../../dev/testing/laptop.ts"

const pod = (name: string, script: string, fields: object = {}): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name },
  spec: {
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 5,
    containers: [{ name: "main", image: "busybox:1.37", command: ["sh", "-c", script], ...fields }],
  },
})

/** Starts a cluster with these Pods and runs it for some seconds. */
function clusterWith(pods: readonly object[], seconds = 25): Laptop {
  const laptop = new Laptop()
  laptop.exec("kubectl apply -f -", seconds, JSON.stringify({ apiVersion: "v1", kind: "List", items: pods }))
  return laptop
}

const logs = (laptop: Laptop, name: string): string => laptop.exec(`kubectl logs ${name}`).replace(/\[0\]$/, "")

describe("processes in a container", () => {
  it("run their SIGTERM trap, or are killed when the grace period ends @slow", () => {
    const laptop = clusterWith([
      pod("waits", "trap 'echo bye; exit 0' TERM; echo up; sleep 9999 & wait"),
      pod("loops", "trap 'echo enough; exit 3' TERM; while true; do sleep 1; done"),
      pod("deaf", "while true; do sleep 1; done"),
    ])
    const watching = laptop.enter("kubectl get pods -w -o json")
    laptop.exec("kubectl delete pod waits loops deaf --wait=false", 12)
    const seen = laptop
      .output(watching)
      .replace(/\[0\]$/, "")
      .split(/^(?=\{)/m)
      .map((text) => JSON.parse(text.replace(/\n$/, "")) as Pod)
    const ends = new Map(
      seen.flatMap(({ metadata, status }) =>
        (status.containerStatuses ?? []).flatMap(({ state }) =>
          state?.terminated ? [[metadata.name, state.terminated.exitCode]] : [],
        ),
      ),
    )
    expect(Object.fromEntries(ends)).toEqual({ waits: 0, loops: 3, deaf: 137 })
  })

  it("run in the background, and can be waited for and killed @medium", () => {
    const laptop = clusterWith([
      pod(
        "jobs",
        "(sleep 1; echo late; exit 4) & first=$!; sleep 60 & echo early; kill $!; wait $first; echo $?; wait; echo all; kill 99",
      ),
      pod(
        "live",
        'while true; do date +%S; sleep 1; done | grep -v 5 | tee /tmp/log | while read at; do echo "<$at>"; done',
      ),
      pod("cut", "while true; do echo y; done | head -n 2; echo $?"),
    ])
    expect(logs(laptop, "jobs")).toBe("early\nlate\n4\nall\nsh: can't kill pid 99: No such process\n")
    expect(logs(laptop, "live")).toMatch(/^(<[0-46-9]+>\n){8,}$/)
    expect(laptop.exec("kubectl exec live -- tail -n 1 /tmp/log")).toMatch(/^\d\d\n\[0\]$/)
    expect(logs(laptop, "cut")).toBe("y\ny\n0\n")
  })

  it("that fork-bomb or busy-loop do not block other Pods @long", () => {
    const laptop = clusterWith(
      [
        pod("bomb", "f() { f | f & }; f; sleep 60"),
        pod("busy", "while true; do echo a | cat > /dev/null; done"),
        pod("good", "echo here; sleep 60"),
      ],
      7,
    )
    expect(logs(laptop, "good")).toBe("here\n")
    expect(logs(laptop, "bomb")).toContain("sh: can't fork: Resource temporarily unavailable (more than 200 processes")
  })

  it("exec a server that is the last command of their script, so that it exits on SIGTERM @medium", () => {
    const laptop = clusterWith([
      pod(
        "web",
        "echo 'made here' > /usr/share/nginx/html/index.html; [ -n \"$HOSTNAME\" ] && nginx -g 'daemon off;'",
        { image: "nginx:1.27-alpine" },
      ),
      pod("lost", "echo a; exec nginx", {}),
      pod("dash", "nginx -g 'daemon off;'", { image: "nginx:1.27" }),
      pod("exec", "exec nginx -g 'daemon off;'", { image: "nginx:1.27" }),
    ])
    expect(laptop.exec("kubectl exec web -- curl -s localhost")).toBe("made here\n[0]")
    expect(logs(laptop, "lost")).toBe("a\nsh: nginx: not found\n")
    laptop.exec("kubectl exec web -- sh -c 'kill 1'", 3)
    expect(laptop.exec("kubectl get pod web --no-headers")).toMatch(/^web +0\/1 +Completed/)
    // Debian's dash stays process 1 unless the script says `exec`.
    laptop.exec("kubectl exec dash -- sh -c 'kill 1'; kubectl exec exec -- sh -c 'kill 1'", 3)
    expect(laptop.exec("kubectl get pod dash exec --no-headers")).toMatch(
      /^dash +1\/1 +Running.*\nexec +0\/1 +Completed/,
    )
  })

  it("write to the container's log through /proc/1/fd, as hooks do", () => {
    const laptop = clusterWith([
      pod("box", "sleep 3600", {
        lifecycle: { postStart: { exec: { command: ["sh", "-c", "echo begun > /proc/1/fd/1"] } } },
      }),
    ])
    expect(laptop.exec("kubectl exec box -- sh -c 'echo there > /proc/1/fd/2; echo here'")).toBe("here\n[0]")
    expect(logs(laptop, "box")).toBe("begun\nthere\n")
  })

  it("read an exec session's stdin as it is typed", () => {
    const laptop = clusterWith([pod("box", "sleep 3600")])
    const run = laptop.enter("kubectl exec -i box -- sh -c 'read name; echo hello $name; grep -v no; echo end'", {
      shell: "1",
    })
    laptop.run(2)
    laptop.send({ type: "terminal/type", run, text: "you\nyes\nno\n" })
    laptop.run(2)
    expect(laptop.output(run)).toBe("hello you\nyes\n")
    laptop.send({ type: "terminal/eof", run })
    laptop.run(2)
    expect(laptop.output(run)).toBe("hello you\nyes\nend\n[0]")
  })
})
