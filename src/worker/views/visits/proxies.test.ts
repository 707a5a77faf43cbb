import { expect, test } from "vitest"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import { ObjectIndex } from "../graph/object-index.ts"
import { AddressBook } from "./address-book.ts"
import { backendWith, routesBehindService, routesOnNode } from "./proxies.ts"

const objects = {
  "ingressclasses/nginx": "",
  "pods/shop/web": "metadata: {labels: {app: web}}, spec: {containers: []}, status: {}",
  "pods/other/web": "metadata: {labels: {app: web}}, spec: {containers: []}, status: {}",
  "pods/shop/proxy":
    "metadata: {labels: {app: proxy}}, spec: {nodeName: a, containers: [{image: ingress-nginx/controller, ports: [{hostPort: 80}]}]}, status: {}",
  "services/shop/web": "spec: {selector: {app: web}}",
  "services/shop/twin": "spec: {selector: {app: web}}",
  "services/shop/proxy": "spec: {selector: {app: proxy}}",
  "services/shop/manual": "spec: {}",
}
const route = "ingresses/shop/in"

function bookWith(ingress: string): AddressBook {
  const all = Object.entries({ ...objects, [route]: `kind: Ingress, ${ingress}` }).map(([key, text]) => {
    const metadata = `metadata: {name: ${key.split("/").at(-1)}, namespace: ${key.split("/")[1]}, uid: ${key}}`
    return [key, yamlObject(metadata, text)] as const
  })
  return new AddressBook({ hosts: [], inspect: () => [] } as unknown as Kernel, new ObjectIndex(new Map(all)))
}

test.each([
  [["web"], "pods/shop/web", "services/shop/web"],
  [["web", "web"], "pods/shop/web", "services/shop/web"],
  [["manual", "missing", "proxy", "web"], "pods/shop/web", "services/shop/web"],
  [["web", "twin"], "pods/shop/web", undefined],
  [["web"], "pods/other/web", undefined],
])("of the backends %j, the only Service that lists %s is %s", (backends, pod, service) => {
  const paths = backends.map((name, i) => `{path: /${i}, backend: {service: {name: ${name}}}}`)
  expect(backendWith(bookWith(`spec: {rules: [{http: {paths: [${paths.join(", ")}]}}]}`), route, pod)).toBe(service)
})

test.each([
  ["spec: {ingressClassName: nginx, rules: [{host: shop.test}]}", true],
  ["spec: {ingressClassName: nginx, rules: [{host: other.test}]}", false],
  ["spec: {ingressClassName: nginx, defaultBackend: {}}", true],
  ["metadata: {annotations: {kubernetes.io/ingress.class: nginx}}, spec: {rules: [{}]}", true],
  ["spec: {rules: [{}]}", false],
  ["spec: {rules: [{}]}, status: {loadBalancer: {ingress: [{ip: 10.0.0.1}]}}", true],
])("the controller serves shop.test with the Ingress `%s`: %s", (ingress, isServed) => {
  const book = bookWith(ingress)
  const routes = isServed ? [route] : []
  expect(routesBehindService(book, "services/shop/proxy", "shop.test")).toEqual(routes)
  expect(routesOnNode(book, "a", 80, "shop.test")).toEqual(routes)
})

test.each(["web", "manual"])("the Service %s does not select the controller, so no routes are behind it", (name) => {
  expect(routesBehindService(bookWith("spec: {}"), `services/shop/${name}`, "shop.test")).toBeUndefined()
})
