// The shop's style sheet and pictures. They are the same in every version, because during a rollout a page and its
// assets can come from different Pods.

const styleSheet = `* { box-sizing: border-box }
body { margin: 0; min-height: 100vh; display: flex; flex-direction: column; font: 14px/1.35 system-ui, sans-serif;
  color: #1c2330; background: var(--tint) }
.blue { --brand: #1d4ed8; --tint: #eff4ff }
.green { --brand: #047857; --tint: #ebfaf2 }
.red { --brand: #b91c1c; --tint: #fef2f2 }
.violet { --brand: #6d28d9; --tint: #f5f0ff }
.orange { --brand: #b4400b; --tint: #fff5eb }
a { color: var(--brand) }
header { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 8px; padding: 9px 14px; color: #fff;
  background: var(--brand) }
header a { color: inherit; text-decoration: none }
.name { font-size: 17px; font-weight: 700 }
.version { padding: 0 8px; border-radius: 10px; font-weight: 700; color: var(--brand); background: #fff }
nav { margin-left: auto; display: flex; gap: 14px }
.down { padding: 0 8px; border-radius: 4px; color: #713f12; background: #fde68a }
main { flex: 1; width: 100%; max-width: 900px; margin: 0 auto; padding: 12px 14px }
h1 { margin: 0 0 10px; font-size: 17px }
p { margin: 2px 0 6px }
small { color: #566074; white-space: nowrap }
button { padding: 5px 12px; border: 0; border-radius: 6px; font: inherit; color: #fff; background: var(--brand);
  cursor: pointer }
button:disabled { color: #566074; background: #e2e5ec; cursor: not-allowed }
.products { display: grid; grid-template-columns: repeat(auto-fill, minmax(112px, 1fr)); gap: 10px; margin: 0;
  padding: 0; list-style: none }
.products li, article, table { border-radius: 10px; background: #fff; box-shadow: 0 1px 3px #1c233026 }
.products li { display: flex; flex-direction: column; padding: 7px }
.products a { font-weight: 600; color: inherit; text-decoration: none }
.products img { display: block; width: 100%; aspect-ratio: 3 / 2; margin-bottom: 5px; border-radius: 6px }
.products form { margin-top: auto }
.products button { width: 100%; padding-inline: 0 }
article { display: flex; flex-wrap: wrap; gap: 14px; padding: 12px }
article img { width: 220px; max-width: 100%; border-radius: 8px }
table { width: 100%; margin-bottom: 12px; padding: 6px 12px }
td { padding: 4px 0 }
td + td { text-align: right }
.notice { padding: 16px 0; text-align: center }
.notice img { width: 120px; margin-bottom: 8px; border-radius: 10px }
footer { display: flex; flex-wrap: wrap; gap: 0 16px; padding: 8px 14px; font: 11px/1.5 ui-monospace, monospace;
  color: #566074 }
`

const stars = `<path d="M12 12h0M30 66h0M104 14h0M110 60h0M84 6h0M8 46h0" stroke="#fff" stroke-width="1.6" stroke-linecap="round"/>`

const drawings: Readonly<Record<string, string>> = {
  orrery: `<g fill="none" stroke="#d9a441" stroke-width="2"><path d="M60 34v34M60 58H28V42M60 52h24V38M60 63h40V46"/></g><path d="M44 74q16-14 32 0z" fill="#d9a441"/><circle cx="60" cy="26" r="11" fill="#fcd34d"/><circle cx="28" cy="38" r="6" fill="#60a5fa"/><circle cx="84" cy="35" r="4" fill="#e5e7eb"/><circle cx="100" cy="42" r="5" fill="#f87171"/>`,
  telescope: `<path d="M58 42 44 74M58 42l14 32M58 42v30" stroke="#94a3b8" stroke-width="2.5"/><g transform="rotate(-24 58 36)"><path d="M26 33h14v6H26z" fill="#d9a441"/><path d="M38 29h44v14H38z" fill="#f1f5f9"/><rect x="80" y="26" width="14" height="20" rx="2" fill="#60a5fa"/></g>`,
  moon: `<circle cx="60" cy="36" r="31" fill="#fef3c7" opacity=".15"/><circle cx="60" cy="36" r="24" fill="#fef3c7"/><g fill="#e7d39a"><circle cx="51" cy="28" r="5"/><circle cx="69" cy="42" r="6"/><circle cx="54" cy="47" r="3"/></g><path d="M48 60h24l4 12H44z" fill="#b7793b"/>`,
  chart: `<circle cx="60" cy="40" r="32" fill="#1e3a8a" stroke="#d9a441" stroke-width="2"/><path d="m36 34 12-4 9 6 8 6 2 11 14-1 2-12-18 2" fill="none" stroke="#93c5fd"/><path d="M36 34h0M48 30h0M57 36h0M65 42h0M67 53h0M81 52h0M83 40h0" stroke="#fff" stroke-width="4" stroke-linecap="round"/>`,
  saturn: `<g transform="rotate(-16 60 40)" fill="none" stroke="#fde68a" stroke-width="4"><path d="M20 40a40 10 0 0 1 80 0"/><circle cx="60" cy="40" r="20" fill="#f0a35e" stroke="none"/><path d="M20 40a40 10 0 0 0 80 0"/></g>`,
  rocket: `<g transform="rotate(40 60 40)"><path d="m54 58 6 20 6-20z" fill="#fbbf24"/><path d="m50 42-9 19 19-7 19 7-9-19z" fill="#ef4444"/><path d="M60 4q17 20 9 54H51Q43 24 60 4" fill="#f1f5f9"/><circle cx="60" cy="30" r="5" fill="#3b82f6"/></g>`,
  cloud: `<circle cx="76" cy="30" r="14" fill="#fef3c7"/><path d="M36 60a12 12 0 0 1 2-24 17 17 0 0 1 32-1 13 13 0 1 1 8 25z" fill="#94a3b8"/>`,
}

const svg = (drawing: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 120 80"><path d="M0 0h120v80H0z" fill="#141c38"/>${stars}${drawing}</svg>\n`

interface Asset {
  readonly type: string
  readonly body: string
}

export const assets: ReadonlyMap<string, Asset> = new Map([
  ["/static/shop.css", { type: "text/css", body: styleSheet }],
  ...Object.entries(drawings).map(([name, drawing]): [string, Asset] => [
    `/static/${name}.svg`,
    { type: "image/svg+xml", body: svg(drawing) },
  ]),
])
