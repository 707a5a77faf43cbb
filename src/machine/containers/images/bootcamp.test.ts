import { expect, it } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

it("responds with its Pod name and version, and logs each request @medium", () => {
  const laptop = new Laptop()
  const client = {
    name: "asks",
    image: "jocatalin/kubernetes-bootcamp:v2",
    command: [
      "sh",
      "-c",
      "sleep 2; curl http://localhost:8080; curl -s localhost:9; echo $?; curl web; wget -qO- localhost:8080 | wc -l",
    ],
  }
  laptop.exec(
    "kubectl apply -f -",
    25,
    JSON.stringify({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "boot" },
      spec: {
        restartPolicy: "Never",
        containers: [{ name: "server", image: "gcr.io/google-samples/kubernetes-bootcamp:v1" }, client],
      },
    }),
  )
  expect(laptop.transcript("kubectl logs boot asks\nkubectl logs boot server")).toMatchInlineSnapshot(`
    "$ kubectl logs boot asks
    Hello Kubernetes bootcamp! | Running on: boot | v=1
    7
    curl: (6) Could not resolve host: web
    1
    [0]
    $ kubectl logs boot server
    Kubernetes Bootcamp App Started At: 2026-01-01T12:00:21.564Z | Running On:  boot 

    Running On: boot | Total Requests: 1 | App Uptime: 3.023 seconds | Log Time: 2026-01-01T12:00:24.587Z
    Running On: boot | Total Requests: 2 | App Uptime: 3.039 seconds | Log Time: 2026-01-01T12:00:24.603Z
    [0]"
  `)
})
