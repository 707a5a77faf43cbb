/**
 * The element's CSS for a height of `height` pixels. The colours match those of the embedded page, which will replace
 * this placeholder (the poster).
 */
export const style = (height: number, theme: string): string => `
:host{--canvas:#fff;--surface:#f6f8fa;--line:#d8dee6;--text:#1b222c;--accent:#2f5bd7;--ready:#1d735a;color-scheme:light;display:block;position:relative;box-sizing:border-box;height:${height}px;overflow:hidden;border:1px solid var(--line);border-radius:6px;background:linear-gradient(var(--surface) 32px,var(--line) 0 33px,#0000 0),linear-gradient(0deg,var(--surface) 164px,var(--line) 0 165px,var(--canvas) 0);color:var(--text);font:13px/18px system-ui,sans-serif}
@media ${theme === "light" ? "not all" : theme === "dark" ? "all" : "(prefers-color-scheme: dark)"}{:host{--canvas:#0e1116;--surface:#161b22;--line:#2a323d;--text:#e6eaf0;--accent:#7aa2ff;--ready:#4fd29a;color-scheme:dark}}
:host([hidden]),:host([dock]),:host([bare])>svg,:host([experiment])>svg{display:none}:host([bare]),:host([experiment]){margin:1em 0;background:var(--canvas)}
*{position:absolute;inset:0;width:100%;height:100%;border:0}iframe{opacity:0;transition:opacity .3s}iframe.on{opacity:1}
svg{top:33px;height:calc(100% - 198px);fill:var(--surface);stroke:var(--line)}
button,p{inset:auto auto 82px 50%;translate:-50% 50%;width:max-content;max-width:90%;height:auto;margin:0;padding:10px 18px;border-radius:6px;font:inherit;font-weight:600;background:var(--accent);color:var(--canvas);cursor:pointer}
button:hover{opacity:.9}button:focus-visible{outline:2px solid var(--accent);outline-offset:2px}
p{z-index:1;background:var(--canvas);color:inherit;cursor:auto;border:1px solid var(--line)}a{display:block;position:static;color:inherit}`

const box = (width: number, height: number, y: number, ...xs: readonly number[]): string =>
  xs.map((x) => `M${x} ${y}h${width}v${height}h${-width}z`).join("")

/**
 * A placeholder drawing in the layout of the real diagram: the control plane, and three machines with their heartbeat
 * rings.
 */
export function drawing(): SVGSVGElement {
  const element = <K extends keyof SVGElementTagNameMap>(
    name: K,
    attributes: Readonly<Record<string, string>>,
  ): SVGElementTagNameMap[K] => {
    const created = document.createElementNS("http://www.w3.org/2000/svg", name)
    for (const [key, value] of Object.entries(attributes)) created.setAttribute(key, value)
    return created
  }
  const rings = [69, 283, 497]
  const svg = element("svg", { viewBox: "28 32 644 248", "aria-hidden": "true" })
  svg.append(
    element("path", { d: box(628, 82, 40, 36) + box(199, 114, 158, 36, 250, 464) }),
    element("path", {
      fill: "var(--canvas)",
      d: box(127, 36, 65, 41, 176, 311, 445) + box(189, 90, 176, 41, 255, 469),
    }),
    element("path", {
      fill: "none",
      stroke: "var(--ready)",
      "stroke-width": "3",
      d: rings.map((x) => `M${x} 188a17 17 0 1 1-12 5`).join(""),
    }),
    element("path", { fill: "var(--ready)", stroke: "none", d: box(10, 10, 200, ...rings.map((x) => x - 5)) }),
  )
  return svg
}
