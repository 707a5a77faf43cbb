// @long
import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import { runCase } from "../../dev/testing/case-runner.ts"

it("an operator keeps working after its first token has expired", () => {
  const source = readFileSync(new URL("../../../lessons/examples/config-mirror.js", import.meta.url), "utf8")
  const session = `
$ kubectl create rolebinding mirror --clusterrole=edit --serviceaccount=default:mirror
$ cat > mirror.js <<'EOF' && operator manifests mirror.js | kubectl apply -f -
${source}EOF
run 80m
$ kubectl create configmap colors && kubectl label configmap colors mirror=true && sleep 1
$ kubectl logs deployment/mirror
expect apply ConfigMap colors-copy: OK
reject ERROR`
  expect(runCase(session)).toEqual([])
})
