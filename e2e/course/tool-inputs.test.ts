// Each folder holds a command, its files, and what Helm 4.2.0 or Kustomize 5.8.1 printed for it.
import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { helm } from "../../src/commands/helm/helm.ts"
import { kustomize } from "../../src/commands/kubectl/kustomize/tool.ts"
import { readTree, runOffline } from "../../src/dev/testing/tools.ts"

const inputs = join(import.meta.dirname, "../inputs")
const folders = ["helm", "kustomize"].flatMap((tool) =>
  readdirSync(join(inputs, tool)).map((name) => `${tool}/${name}`),
)

test.each(folders)("%s", (folder) => {
  const files = readTree(join(inputs, folder))
  const [program, ...argv] = (files["command"] ?? "").trim().split(" ")
  const { stdout, stderr, exit } = runOffline(program === "helm" ? helm({ argv }) : kustomize({ argv }), files)
  // `volatile` names random values, such as "Secret/tls .data.tls.crt".
  const randomKeys: readonly string[] = files["volatile"]?.match(/(?<=\.data\.).*/g) ?? []
  const stable = (text: string): string =>
    text.replaceAll(/^( +(\S+): )\S+$/gm, (line, start: string, key: string) =>
      randomKeys.includes(key) ? start : line,
    )
  expect(stable(stdout)).toBe(stable(files["expected.yaml"] ?? ""))
  for (const [, pattern = ""] of files["expected.txt"]?.matchAll(/^expect (.*)/gm) ?? [])
    expect(`${stderr}[exit ${exit}]`).toMatch(new RegExp(pattern))
})

test("kustomize inflates a local chart with --enable-helm", () => {
  const files = {
    "kustomization.yaml": "namespace: shop\nnamePrefix: a-\nhelmCharts: [{name: app, valuesInline: {size: 2}}]",
    "charts/app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
    "charts/app/values.yaml": "{size: 1, colour: red}",
    "charts/app/templates/a.yaml":
      "kind: Widget\nmetadata:\n  name: {{ .Release.Namespace }}-{{ .Values.colour }}-{{ .Values.size }}",
  }
  const { stdout } = runOffline(kustomize({ argv: ["build", "--enable-helm"] }, helm), files)
  expect(stdout).toBe("kind: Widget\nmetadata:\n  name: a-shop-red-2\n")
})
