import { expect, it } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

const notice =
  "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n"

/** Types the lines one second apart. */
function type(laptop: Laptop, run: string, ...lines: readonly string[]): void {
  for (const line of lines) {
    laptop.send({ type: "terminal/type", run, text: `${line}\n` })
    laptop.run(1)
  }
}

it("run --rm -it opens a shell in a new Pod and deletes the Pod when the shell exits @medium", () => {
  const laptop = new Laptop()
  const run = laptop.enter("kubectl run debug --rm -it --image=busybox:1.37 -- sh", { shell: "1" })
  laptop.run(5)
  expect(laptop.output(run)).toBe(notice)
  // The shell printed its first prompt before kubectl attached, so type an empty line to get another.
  type(laptop, run, "", "hostname", "cd /tmp", "exit")
  expect(laptop.output(run).slice(notice.length)).toBe(
    "/ # debug\n/ # /tmp # Session ended, resume using 'kubectl attach debug -c debug -i -t' command when the pod is running\npod \"debug\" deleted from default namespace\n[0]",
  )
  laptop.run(35)
  expect(laptop.exec("kubectl get pods")).toBe("No resources found in default namespace.\n[0]")
})

it("run -i passes piped input to the Pod and returns its output and exit code @medium", () => {
  const laptop = new Laptop()
  expect(
    laptop.exec(
      "echo 'echo hello; exit 4' | kubectl run a --rm -i --quiet --restart=Never --image=busybox:1.37 -- sh",
      10,
    ),
  ).toBe("hello\npod default/a terminated (Error)\n[4]")
  expect(
    laptop.exec("kubectl run b -i --restart=Never --image=busybox:1.37 -- sh -c 'echo early; sleep 3; echo late'", 15),
  ).toBe(`early\n${notice}late\n[0]`)
  expect(laptop.exec("kubectl run c -i --restart=Never --image=busybox:1.37 -- echo over", 10)).toBe("over\n[0]")
  expect(laptop.exec("kubectl run d -i --pod-running-timeout=4s --image=busybox:nope", 10)).toBe(
    "error: timed out waiting for the condition\n[1]",
  )
})

it("attach streams new output, forwards input with -i, and leaves the container running @medium", () => {
  const laptop = new Laptop()
  const reads = {
    name: "reads",
    image: "busybox:1.37",
    command: ["sh", "-c", "echo before; while read line; do echo got $line; done"],
    stdin: true,
  }
  laptop.exec(
    "kubectl apply -f -",
    15,
    JSON.stringify({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "two" },
      spec: { containers: [reads, { name: "web", image: "nginx:1.27" }] },
    }),
  )
  const [reader, writer] = [
    laptop.enter("kubectl attach two --quiet", { shell: "1" }),
    laptop.enter("kubectl attach -i two -c reads --quiet", { shell: "2" }),
  ]
  laptop.run(1)
  type(laptop, writer, "one", "two")
  laptop.send({ type: "terminal/interrupt", run: writer })
  laptop.run(1)
  expect([laptop.output(reader), laptop.output(writer)]).toEqual(["got one\ngot two\n", "got one\ngot two\n[130]"])
  expect(laptop.exec("kubectl logs two -c reads; kubectl get pod two --no-headers | cut -c1-20")).toBe(
    "before\ngot one\ngot two\ntwo   2/2   Running \n[0]",
  )
  laptop.machine("node-1", { type: "process/kill", process: "two/reads" })
  laptop.run(1)
  expect(laptop.output(reader)).toBe("got one\ngot two\n[0]")
  expect(laptop.exec("kubectl attach two -it -c web", 1)).toBe(
    `error: Unable to use a TTY - container web did not allocate one\n${notice}`,
  )
})
