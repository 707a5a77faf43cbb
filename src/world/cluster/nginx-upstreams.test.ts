import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { boot } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

const configuration = `
upstream both { server 127.0.0.1:81; server 127.0.0.1:82; }
upstream half { server 127.0.0.1:89; server 127.0.0.1:82; }
server { listen 81; return 200 a; }
server { listen 82; return 200 b; }
server {
  listen 80;
  proxy_connect_timeout 2;
  location /both { proxy_pass http://both; }
  location /half { proxy_pass http://half; }
  location /closed { proxy_pass http://127.0.0.1:89; }
  location /silent { proxy_pass http://10.0.0.99; }
}
`
const mount = { name: "conf", mountPath: "/etc/nginx/conf.d" }
const spec = {
  containers: [{ name: "web", image: "nginx:1.27", volumeMounts: [mount] }],
  volumes: [{ name: "conf", configMap: { name: "conf" } }],
}
const items = [
  { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "conf" }, data: { "default.conf": configuration } },
  { apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec },
]
const cluster = boot({ ...defaultTopology, nodes: 1 })
cluster.command("kubectl apply -f -", { stdin: JSON.stringify({ apiVersion: "v1", kind: "List", items }) })
cluster.run(seconds(30))

const curl = (args: string): string => cluster.command(`kubectl exec web -- curl -s ${args}`).output

test("nginx takes the servers of an upstream in turn, and passes over one that refuses", () => {
  expect(["both", "half", "both", "half", "both"].map((path) => curl(`localhost/${path}`))).toEqual([
    "a",
    "b",
    "b",
    "b",
    "a",
  ])
})

test("a refusal is a 502, and no answer within proxy_connect_timeout a 504", () => {
  const statusOf = (path: string) => curl(`-m 2.5 -o /dev/null -w '%{http_code}' localhost/${path}`)
  expect(["closed", "silent"].map(statusOf)).toEqual(["502", "504"])
})
