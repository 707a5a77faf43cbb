import { expect, test } from "vitest"
import { sandboxedStyles } from "./sandboxed.ts"

test("a sandboxed frame's styles load no font file, and leave out Monaco's", () => {
  const face = (url: string) => `@font-face{font-family:Inter;src:url(${url})format("woff2-variations")}`
  const css = `${face("./inter-greek-wght-a1.woff2")}p{color:red}${face("./inter-latin-wght-b2.woff2")}`
  const site = new Map([
    ["assets/index.css", Buffer.from(css)],
    ["assets/monaco.css", Buffer.from(".monaco{}")],
    ["assets/inter-latin-wght-b2.woff2", Buffer.from("font")],
  ])
  expect(sandboxedStyles(site)).toBe(`p{color:red}${face("data:font/woff2;base64,Zm9udA==")}`)
})
