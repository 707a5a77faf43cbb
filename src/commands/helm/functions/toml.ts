// Writes TOML in the layout of BurntSushi/toml, which Helm uses: plain keys first, then indented tables.
import {
  Float,
  isList,
  isMap,
  isNil,
  sortedKeys,
  valueText,
  type Value,
  type ValueMap,
} from "../../../machine/command-kit/go-template/values.ts"

const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key))
const isTableList = (value: Value): value is readonly ValueMap[] =>
  isList(value) && value.length > 0 && value.every(isMap)
const keysOf = (table: ValueMap): string[] => sortedKeys(table).filter((key) => !isNil(table[key]))

function inline(value: Value): string {
  if (value instanceof Float) return Number.isInteger(value.value) ? value.value.toFixed(1) : String(value.value)
  if (isList(value)) return `[${value.map(inline).join(", ")}]`
  if (isMap(value))
    return `{${keysOf(value)
      .map((key) => `${keyText(key)} = ${inline(value[key])}`)
      .join(", ")}}`
  return typeof value === "string" ? JSON.stringify(value) : valueText(value)
}

function tableLines(table: ValueMap, path: readonly string[]): string[] {
  const indent = "  ".repeat(path.length)
  const isNested = (key: string): boolean => isMap(table[key]) || isTableList(table[key])
  const plain = keysOf(table).filter((key) => !isNested(key))
  const nested = keysOf(table)
    .filter(isNested)
    .flatMap((key) => {
      const [value, inner] = [table[key], [...path, keyText(key)]]
      if (isTableList(value))
        return value.flatMap((item) => ["", `${indent}[[${inner.join(".")}]]`, ...tableLines(item, inner)])
      return [
        ...(path.length === 0 ? [""] : []),
        `${indent}[${inner.join(".")}]`,
        ...tableLines(value as ValueMap, inner),
      ]
    })
  return [...plain.map((key) => `${indent}${keyText(key)} = ${inline(table[key])}`), ...nested]
}

export const toToml = (value: Value): string =>
  isMap(value)
    ? tableLines(value, [])
        .map((line) => `${line}\n`)
        .join("")
        .replace(/^\n/, "")
    : inline(value ?? "")
