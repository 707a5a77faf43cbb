/** Where the page of `orrery serve --ui` opens its WebSocket. Each message is a request or a response, as JSON. */
export const socketPath = "/live"

/** The WebSocket close codes with which the server says why it closed the connection. */
export const closeCodes = { stopped: 1001, failed: 1011, unauthorized: 4401, replaced: 4409 } as const
