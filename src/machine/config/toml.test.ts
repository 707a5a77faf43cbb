import { expect, test } from "vitest"
import { tomlDuplicateIn } from "./toml.ts"

test.each([
  ["version = 3\nversion = 3", "toml: key version is already defined"],
  ["[a.'b.c']\nx = 1\n  [a.\"b.c\"] # again", "toml: table b.c already exists"],
  ["a.b = 1\n[a.c]\n[d]\nb = [\n]\n'b' = 2", "toml: key b is already defined"],
  ["[a]\nx = 1\n[b]\nx = 1\n# x = 2\n[a.b]\n['a.b']", undefined],
  ["[[a]]\nx = 1\n[a.b]\n[[a]]\nx = 1\n[a.b]", undefined],
  ["x = [\n[1], # it's ]\n[1]\n]\ny = '''\nx = 1\n'''\nz = {x = '#'}", undefined],
])("the duplicate in %j", (text, error) => expect(tomlDuplicateIn(text)).toBe(error))
