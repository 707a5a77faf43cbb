import { expect, test } from "vitest"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { describeTable, type Case } from "../../../dev/testing/tables.ts"
import { environmentOf } from "./environment.ts"
import { expand, expandAll } from "../../../core/api/expansion.ts"
import { formatMap, metadataAt, splitSubscript } from "./downward-api.ts"

/**
 * One runner per upstream Go test, by test name. Each returns the actual and the expected value for a row of that
 * test's table.
 */
const runners: Readonly<
  Record<string, (row: Record<string, never>) => { readonly actual: unknown; readonly expected: unknown }>
> = {
  TestExtractFieldPathAsString(value) {
    const row = value as unknown as {
      obj: Pick<Pod, "metadata">
      fieldPath: string
      expectedValue: string
      expectedMessageFragment: string
    }
    const found = metadataAt({ metadata: row.obj.metadata ?? { name: "" } }, row.fieldPath)
    if (found.ok)
      return {
        actual: found.value,
        expected: row.expectedMessageFragment === "" ? row.expectedValue : `an error: ${row.expectedMessageFragment}`,
      }
    return {
      actual: row.expectedMessageFragment !== "" && found.error.includes(row.expectedMessageFragment),
      expected: true,
    }
  },
  TestSplitMaybeSubscriptedPath(value) {
    const row = value as unknown as {
      fieldPath: string
      expectedPath: string
      expectedSubscript: string
      expectedOK: boolean
    }
    return {
      actual: splitSubscript(row.fieldPath),
      expected: row.expectedOK ? { path: row.expectedPath, subscript: row.expectedSubscript } : undefined,
    }
  },
  TestFormatMap(value) {
    const row = value as unknown as { args?: { m: Record<string, string> }; wantFmtStr: string }
    return { actual: formatMap(row.args?.m ?? {}), expected: row.wantFmtStr }
  },
  TestExpandCommandAndArgs(value) {
    const row = value as unknown as {
      container?: Container
      envs: { Name: string; Value: string }[]
      expectedCommand?: string[]
      expectedArgs?: string[]
    }
    const env = Object.fromEntries((row.envs ?? []).map(({ Name, Value }) => [Name, Value]))
    return {
      actual: [expandAll(row.container?.command, env), expandAll(row.container?.args, env)],
      expected: [row.expectedCommand, row.expectedArgs],
    }
  },
  TestExpandContainerCommandOnlyStatic(value) {
    const row = value as {
      command?: string[]
      envs?: { name: string; value?: string }[]
      expected?: string[]
    }
    const env = Object.fromEntries((row.envs ?? []).map(({ name, value: own }) => [name, own ?? ""]))
    return { actual: row.command?.map((word) => expand(word, (name) => env[name])), expected: row.expected }
  },
}

describeTable("env-and-fieldpath-expansion", (cases) => {
  const known = cases.filter(
    (item): item is Case & { readonly test: string } =>
      item.test !== undefined && Object.hasOwn(runners, item.test) && item.value !== undefined,
  )
  test.each(known.map((item) => [item.id, item] as const))("%s", (_, item) => {
    const pair = runners[item.test]?.(item.value as Record<string, never>)
    expect(pair?.actual).toEqual(pair?.expected)
  })
})

test("rejects variables that expand exponentially before they exhaust the kubelet's memory", () => {
  const doubling = Array.from({ length: 60 }, (_, i) => ({
    name: `X${i}`,
    value: i === 0 ? "x" : `$(X${i - 1})$(X${i - 1})`,
  }))
  const pod = { metadata: { name: "web" }, spec: { containers: [] } } as unknown as Pod
  const made = (env: Container["env"]): ReturnType<typeof environmentOf> =>
    environmentOf(pod, { name: "a", env } as Container, {}, {} as never)
  expect(made(doubling)).toEqual({ ok: false, error: "argument list too long" })
  expect(made(doubling.slice(0, 4))).toMatchObject({ ok: true, value: { X3: "xxxxxxxx" } })
})
