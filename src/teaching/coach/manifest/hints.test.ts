import { expect, test } from "vitest"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { decodeObject, unknownField } from "../../../core/api/schema/decode.ts"
import { readToolDocuments } from "../../../core/api/yaml.ts"
import { hintFor } from "./field-hints.ts"
import { syntaxHint } from "./syntax-hints.ts"

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx
        ports:
        - containerPort: 80
      dnsPolicy: Default
`

function hintAfter(from: string, to: string): string | undefined {
  const text = deployment.replace(from, to)
  const { documents, problem } = readToolDocuments(text)
  if (problem) return syntaxHint(text, problem, builtinRegistry)?.text
  const value = documents[0]?.value ?? null
  const decoded = decodeObject("apps/v1/Deployment", value)
  const message = decoded.ok ? decoded.value.unknownFields.map(unknownField).join() : decoded.error
  return hintFor(value, message || "no matches for kind", builtinRegistry)?.text
}

test.each([
  ["replicas", "replica", "Did you mean `replicas`?"],
  ["containerPort", "containerport", "Did you mean `containerPort`?"],
  ["containerPort", "port", "Did you mean `containerPort`?"],
  ["image: nginx", "resources: {cpu: 1}", "It belongs under `limits` or `requests`."],
  ["image: nginx", "securityContext: {image: nginx}", "`image` belongs beside `securityContext`"],
  ["image: nginx", "volumes: [{name: a, mountPath: /a}]", "Did you mean `volumeMounts`?"],
  ["dnsPolicy: Default", "priorityClassName: 1000", "takes a name, not a number"],
  ["labels:", "labels: {}", "Line 9 ends in empty brackets"],
  ["image: nginx", "image: nginx: 1.27", "Line 14 has a space between"],
  ["image: nginx", "resources: {limits: {memory: 5GB}}", "`5GB` is not a quantity."],
  ["image: nginx", "resources: {limits: {image: nginx}}", "`image` stands under `limits`"],
  ["image: nginx", "resources: {limits: {cpu: 1}", "Line 14 lacks a closing `}`."],
  ["image: nginx", "args: [a]]", "Line 14 ends in a bracket"],
  ["image: nginx", "env: [{name: A value: b}]", "Line 14 needs a comma"],
  ["dnsPolicy: Default", "securityContext: {allowPrivilegeEscalation: false}", "in a container's `securityContext`"],
  ["replicas", "colour", "`spec` has no field `colour`."],
  ["  replicas: 2", "  containers: []", "It belongs under `template.spec`."],
  ["- containerPort", "  containerPort", "`ports` is a list."],
  ["replicas: 2", 'replicas: "2"', "`replicas` must be a number"],
  ["app: web", "app: 1", "Put it in quotes."],
  ["apps/v1", "v1", "`apiVersion: apps/v1`"],
  ["Deployment", "deployment", "Did you mean `Deployment`?"],
  ["        image", "       image", "Line 14 is indented by 7 spaces. Indent it by 8."],
  ["        image", "          image", "Line 14 is indented by 10 spaces. Indent it by 8."],
  ["  replicas", "   replicas", "Line 6 is indented by 3 spaces. Indent it by 2."],
  ["image: nginx", "image:nginx", "Line 14 needs a space after the colon."],
  ["dnsPolicy: Default", "securityContext: {sysctls:[]}", "Line 17 needs a space after the colon."],
  ["image: nginx", "args: [-listen, :80]", "Line 14 has a value inside brackets that"],
  ["image: nginx", "livenessProbe: {httpGet: {path: /a?b, port: 80}}", "Put it in quotes."],
  ["replicas: 2", "replicas 2", "Line 6 needs a colon after its key."],
  ["  replicas", "\treplicas", "Line 6 is indented with a tab."],
  ["apiVersion: ", "apiVersion:\u00a0 ", "Line 1 has a no-break space"],
  ["apiVersion", "```yaml\napiVersion", "Line 1 is a Markdown code fence."],
  ["apiVersion", "cat <<EOF | kubectl apply -f -\napiVersion", "Line 1 belongs to a shell command."],
  ["replicas: 2", "replicas: {{ .Values.replicas }}0", "This is a Helm template"],
])("explains %j written as %j", (from, to, hint) => expect(hintAfter(from, to)).toContain(hint))

test.each([
  [{ backend: {} }, "spec.backend", "`defaultBackend`"],
  [{ defaultBackend: { serviceName: "web" } }, "spec.defaultBackend.serviceName", "`service.name`"],
])("a field of a removed version gets its successor: %j", (spec, path, successor) => {
  const ingress = { apiVersion: "networking.k8s.io/v1", kind: "Ingress", spec }
  expect(hintFor(ingress, unknownField(path), builtinRegistry)?.text).toContain(`The field is now ${successor}.`)
})
