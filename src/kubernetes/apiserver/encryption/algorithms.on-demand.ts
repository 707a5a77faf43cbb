export { cbc, gcm } from "@noble/ciphers/aes.js"
export { xsalsa20poly1305 } from "@noble/ciphers/salsa.js"
