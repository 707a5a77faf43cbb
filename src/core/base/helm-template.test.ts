import { expect, test } from "vitest"
import { helmLineIn } from "./helm-template.ts"

test.each([
  ["name: {{ .Release.Name }}", 1],
  ["a: 1\nb: {{ quote .Values.b }}\n{{ end }}", 2],
  ["a: 1\n\n{{- if $enabled }}", 3],
  ["  # {{ .Values.b }}\na: 1", undefined],
  ["summary: '{{ $labels.pod }} {{ endpoint }}'", undefined],
])("the first line of a template in %j is %s", (text, line) => expect(helmLineIn(text)).toBe(line))
