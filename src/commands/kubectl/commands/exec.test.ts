import { expect, it } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

const pod = (name: string, containers: readonly object[], more: object = {}): string =>
  JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, labels: { app: name } },
    spec: { containers, terminationGracePeriodSeconds: 1, ...more },
  })
const box = { name: "box", image: "busybox:1.37", command: ["sleep", "100000"] }

it("runs commands in containers, returns their exit codes, and reports why a command cannot run @medium", () => {
  const laptop = new Laptop()
  const done = pod("done", [{ name: "main", image: "busybox", command: ["true"] }], { restartPolicy: "Never" })
  laptop.exec(
    "kubectl apply -f -",
    25,
    [
      pod("two", [box, { name: "web", image: "gcr.io/google-samples/kubernetes-bootcamp:v1" }]),
      done,
      pod("later", [box], { nodeSelector: { no: "where" } }),
      pod("bare", [{ name: "hello", image: "gcr.io/google-samples/hello-app:1.0" }]),
    ].join("\n---\n"),
  )
  laptop.exec("kubectl create deployment web --image=gcr.io/google-samples/kubernetes-bootcamp:v1", 15)
  const output = laptop.transcript(`
    kubectl exec two -- echo hello
    kubectl exec two -c web -- curl -s http://localhost:8080
    kubectl exec deploy/web -- env
    kubectl exec two -c web -- sh -c 'cat server.js | head -n 2; exit 3'
    kubectl exec two -c box -- curl localhost:8080
    kubectl exec two -c box -- /bin/bash2
    kubectl exec bare -- sh
    kubectl exec two -c box -it -- ls /
    kubectl exec done -- ls
    kubectl exec later -- ls
    kubectl exec nosuch -- ls
    kubectl exec two -c nosuch -- ls
    kubectl exec two ls
    kubectl exec two
    kubectl exec -- ls
    kubectl exec -n kube-system kube-scheduler-control-plane -- sh
  `)
  expect(output.replaceAll(/web-\w+-\w+/g, "web-<hash>").replaceAll(/[0-9a-f]{64}/g, "<id>")).toMatchInlineSnapshot(`
    "$ kubectl exec two -- echo hello
    Defaulted container "box" out of: box, web
    hello
    [0]
    $ kubectl exec two -c web -- curl -s http://localhost:8080
    Hello Kubernetes bootcamp! | Running on: two | v=1
    [0]
    $ kubectl exec deploy/web -- env
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    NPM_CONFIG_LOGLEVEL=info
    NODE_VERSION=6.3.1
    HOSTNAME=web-<hash>
    KUBERNETES_SERVICE_HOST=10.96.0.1
    KUBERNETES_SERVICE_PORT=443
    KUBERNETES_SERVICE_PORT_HTTPS=443
    KUBERNETES_PORT=tcp://10.96.0.1:443
    KUBERNETES_PORT_443_TCP=tcp://10.96.0.1:443
    KUBERNETES_PORT_443_TCP_PROTO=tcp
    KUBERNETES_PORT_443_TCP_PORT=443
    KUBERNETES_PORT_443_TCP_ADDR=10.96.0.1
    HOME=/root
    [0]
    $ kubectl exec two -c web -- sh -c 'cat server.js | head -n 2; exit 3'
    var http = require('http');
    var requests=0;
    command terminated with exit code 3
    [3]
    $ kubectl exec two -c box -- curl localhost:8080
    error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "<id>": OCI runtime exec failed: exec failed: unable to start container process: exec: "curl": executable file not found in $PATH: unknown
    [1]
    $ kubectl exec two -c box -- /bin/bash2
    error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "<id>": OCI runtime exec failed: exec failed: unable to start container process: exec: "/bin/bash2": stat /bin/bash2: no such file or directory: unknown
    [1]
    $ kubectl exec bare -- sh
    error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "<id>": OCI runtime exec failed: exec failed: unable to start container process: exec: "sh": executable file not found in $PATH: unknown
    [1]
    $ kubectl exec two -c box -it -- ls /
    bin
    dev
    etc
    home
    mnt
    opt
    proc
    root
    run
    sbin
    srv
    sys
    tmp
    usr
    var
    [0]
    $ kubectl exec done -- ls
    error: cannot exec into a container in a completed pod; current phase is Succeeded
    [1]
    $ kubectl exec later -- ls
    error: unable to upgrade connection: pod later does not have a host assigned
    [1]
    $ kubectl exec nosuch -- ls
    Error from server (NotFound): pods "nosuch" not found
    [1]
    $ kubectl exec two -c nosuch -- ls
    error: container nosuch is not valid for pod two out of: box, web
    [1]
    $ kubectl exec two ls
    error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead
    See 'kubectl exec -h' for help and examples
    [1]
    $ kubectl exec two
    error: you must specify at least one command for the container
    [1]
    $ kubectl exec -- ls
    error: pod, type/name or --filename must be specified
    [1]
    $ kubectl exec -n kube-system kube-scheduler-control-plane -- sh
    error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "<id>": OCI runtime exec failed: exec failed: unable to start container process: exec: "sh": executable file not found in $PATH: unknown
    [1]"
  `)
})

it("forwards the lines that the user enters to a shell, until it exits or its input ends", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    15,
    pod("web", [{ name: "web", image: "gcr.io/google-samples/kubernetes-bootcamp:v1" }]),
  )
  const run = laptop.enter("kubectl exec -ti web -- bash", { shell: "1" })
  laptop.run(2)
  for (const text of [
    "cd /tmp\n",
    "X=5; echo $X > x\n",
    "cat x; nonsense; echo $?\n",
    "curl localhost:8080\n",
    "if true\n",
    "then echo yes; fi\n",
    "fi\n",
    "exit 7\n",
  ]) {
    laptop.send({ type: "terminal/type", run, text })
    laptop.run(2)
  }
  expect(laptop.output(run)).toMatchInlineSnapshot(`
    "root@web:/# root@web:/tmp# root@web:/tmp# 5
    bash: nonsense: command not found
    127
    root@web:/tmp# Hello Kubernetes bootcamp! | Running on: web | v=1
    root@web:/tmp# > yes
    root@web:/tmp# bash: syntax error: unexpected token 'fi'
    root@web:/tmp# command terminated with exit code 7
    [7]"
  `)
  const other = laptop.enter("kubectl exec -i web -- sh", { shell: "2" })
  laptop.run(1)
  laptop.send({ type: "terminal/type", run: other, text: "echo one\n" })
  laptop.run(1)
  expect(laptop.output(other)).toBe("one\n")
  laptop.send({ type: "terminal/eof", run: other })
  laptop.run(1)
  expect(laptop.output(other)).toBe("one\n[0]")
})

it("forwards Ctrl-C to the container's terminal, and the shell keeps running", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    15,
    pod("web", [{ name: "web", image: "gcr.io/google-samples/kubernetes-bootcamp:v1" }]),
  )
  const enter = (line: string): string => {
    const run = laptop.enter(line, { shell: "1" })
    laptop.run(2)
    return run
  }
  const interrupt = (run: string): void => {
    laptop.send({ type: "terminal/interrupt", run })
    laptop.run(1)
  }
  const run = enter("kubectl exec -ti web -- bash")
  for (const text of ["sleep 1000; echo never\n", "curl localhost:8080 | while read x; do sleep 1000; done\n"]) {
    laptop.send({ type: "terminal/type", run, text })
    laptop.run(1)
    interrupt(run)
  }
  interrupt(run)
  laptop.send({ type: "terminal/type", run, text: "echo $?; exit\n" })
  laptop.run(1)
  expect(laptop.output(run)).toBe("root@web:/# root@web:/# root@web:/# root@web:/# 130\n[0]")
  const other = enter("kubectl exec -ti web -- sleep 1000")
  interrupt(other)
  expect(laptop.output(other)).toBe("command terminated with exit code 130\n[130]")
  // If the kubelet hangs, a second Ctrl-C still ends kubectl, so the terminal is not blocked.
  const silent = enter("kubectl exec -ti web -- sh")
  laptop.machine("node-1", { type: "process/hang", process: "kubelet" })
  interrupt(silent)
  interrupt(silent)
  expect(laptop.output(silent)).toBe("/ # [130]")
})

it("passes piped input to the command", () => {
  const laptop = new Laptop()
  laptop.exec("kubectl apply -f -", 15, pod("two", [box]))
  expect(laptop.exec("kubectl exec -i two -- wc -l", 3, "a\nb\nc\n")).toBe("3\n[0]")
  expect(laptop.exec("kubectl exec -i two -- sh", 3, "for i in 1 2; do\n  echo $i\ndone\nfalse\n")).toBe(
    "1\n2\ncommand terminated with exit code 1\n[1]",
  )
  expect(laptop.exec("kubectl exec -i two -- sh -c 'cat > /tmp/f; wc -c < /tmp/f'", 3, "hello\n")).toBe("6\n[0]")
})

it("ends on Ctrl-C or when the container is killed, and reports an unreachable kubelet", () => {
  const laptop = new Laptop()
  laptop.exec("kubectl apply -f -", 15, pod("two", [box]))
  const [interrupted, killed] = [
    laptop.enter("kubectl exec two -- sleep 1000"),
    laptop.enter("kubectl exec two -- sleep 1000"),
  ]
  laptop.run(2)
  laptop.send({ type: "terminal/interrupt", run: interrupted })
  laptop.run(2)
  expect([laptop.output(interrupted), laptop.output(killed)]).toEqual(["[130]", ""])
  laptop.machine("node-1", { type: "process/kill", process: "two/box" })
  laptop.run(2)
  expect(laptop.output(killed)).toBe("command terminated with exit code 137\n[137]")
  laptop.machine("node-1", { type: "process/stop", process: "kubelet" })
  laptop.run(1)
  expect(laptop.exec("kubectl exec two -- ls")).toBe(
    "error: unable to upgrade connection: error dialing backend: dial tcp 10.0.16.11:10250: connect: connection refused\n[1]",
  )
})

it("refuses invalid calls of attach, port-forward, cp and debug", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    15,
    [pod("two", [box]), pod("later", [box], { nodeSelector: { no: "where" } })].join("\n---\n"),
  )
  const output = laptop.transcript(`
    kubectl attach
    kubectl attach later
    kubectl port-forward two
    kubectl port-forward later 80
    kubectl port-forward two 8080:web
    kubectl cp a
    kubectl cp a b
    kubectl cp absent two:/tmp
    kubectl debug two
    kubectl debug two -t --image=busybox
  `)
  expect(output).toMatchInlineSnapshot(`
    "$ kubectl attach
    error: at least 1 argument is required for attach
    [1]
    $ kubectl attach later
    All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.
    If you don't see a command prompt, try pressing enter.
    error: unable to upgrade connection: pod later does not have a host assigned
    [1]
    $ kubectl port-forward two
    error: TYPE/NAME and list of ports are required for port-forward
    See 'kubectl port-forward -h' for help and examples
    [1]
    $ kubectl port-forward later 80
    error: unable to forward port because pod is not running. Current status=Pending
    [1]
    $ kubectl port-forward two 8080:web
    error: Pod 'two' does not have a named port 'web'
    [1]
    $ kubectl cp a
    error: source and destination are required
    [1]
    $ kubectl cp a b
    error: one of src or dest must be a remote file specification
    [1]
    $ kubectl cp absent two:/tmp
    error: absent doesn't exist in local filesystem
    [1]
    $ kubectl debug two
    error: you must specify --image when not using --copy-to.
    [1]
    $ kubectl debug two -t --image=busybox
    error: -i/--stdin is required for containers with -t/--tty=true
    [1]"
  `)
})
