export const styleSheet = `
:root { color-scheme: light; --ink: #17202e; --muted: #566175; --line: #e0e5ee; --accent: #2d5bd7 }
* { box-sizing: border-box }
body { margin: 0; font: 13px/1.45 system-ui, sans-serif; color: var(--ink); background: #f3f5fa }
header { display: flex; align-items: center; gap: 10px; padding: 9px 14px; color: #fff;
  background: linear-gradient(100deg, #16264d, #2d5bd7) }
header b { font-size: 15px }
header span { flex: 1; min-width: 0; text-align: right; font-size: 11px; overflow-wrap: anywhere }
header button { color: #fff; background: transparent; border-color: #ffffff80 }
main { display: grid; gap: 10px; max-width: 1100px; margin: 0 auto; padding: 12px; align-items: start;
  grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr)) }
main.narrow { max-width: 460px }
.wide { grid-column: 1 / -1 }
section { background: #fff; border: 1px solid var(--line); border-radius: 10px; box-shadow: 0 1px 2px #16264d0d }
h1, h2 { margin: 0; padding: 8px 12px; font-size: 13px }
h1 { padding-top: 14px; font-size: 17px }
h2 { display: flex; justify-content: space-between }
p { margin: 0; padding: 0 12px 10px; color: var(--muted); overflow-wrap: anywhere }
ul { margin: 0; padding: 0; list-style: none }
li { display: flex; align-items: center; gap: 8px; padding: 6px 12px; border-top: 1px solid var(--line) }
li > div { flex: 1; min-width: 0; overflow-wrap: anywhere }
small { display: block; font-size: 11px; color: var(--muted) }
code { font: 11px ui-monospace, monospace }
.badge { padding: 1px 8px; border-radius: 9px; font-size: 11px; font-weight: 600; white-space: nowrap;
  color: #33415c; background: #e9edf6 }
.good { color: #14622f; background: #dcf5e4 }
.bad { color: #a11d1d; background: #fde5e3 }
p.error { padding: 8px 12px; border-radius: 10px; color: #a11d1d; background: #fde5e3 }
form { display: flex; align-items: center; gap: 5px; margin: 0 }
form.stack { flex-direction: column; align-items: stretch; padding: 0 12px 14px }
form.stack p { padding: 0 0 4px }
input, select, button { min-height: 26px; padding: 2px 9px; font: inherit; color: inherit; background: #fff;
  border: 1px solid #b4bdcf; border-radius: 6px }
form.wide > select, form.wide > input { flex: 1; min-width: 0 }
button { cursor: pointer; white-space: nowrap }
button.primary { min-height: 32px; color: #fff; font-weight: 600; background: var(--accent); border: 0 }
`
