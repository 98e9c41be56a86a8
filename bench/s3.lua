-- Makes S3 requests that are signed in their headers, with the keys in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
-- The hashes come from the OpenSSL that wrk has loaded.
local ffi = require("ffi")
ffi.cdef([[
  const void *EVP_sha256(void);
  unsigned char *SHA256(const char *data, size_t size, unsigned char *result);
  unsigned char *HMAC(const void *digest, const char *key, int key_size, const char *data, size_t size,
    unsigned char *result, unsigned int *result_size);
]])
local result = ffi.new("unsigned char[32]")

local function hex(bytes)
  return string.format(string.rep("%02x", #bytes), bytes:byte(1, -1))
end

local function sha256(text)
  return hex(ffi.string(ffi.C.SHA256(text, #text, result), 32))
end

local function hmac(key, text)
  return ffi.string(ffi.C.HMAC(ffi.C.EVP_sha256(), key, #key, text, #text, result, nil), 32)
end

local SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date"
local access_key = os.getenv("AWS_ACCESS_KEY_ID")
local second, time, scope, key

local function update_time()
  second = os.time()
  time = os.date("!%Y%m%dT%H%M%SZ", second)
  scope = time:sub(1, 8) .. "/us-east-1/s3/aws4_request"
  key = "AWS4" .. os.getenv("AWS_SECRET_ACCESS_KEY")
  for part in scope:gmatch("[^/]+") do
    key = hmac(key, part)
  end
end

local function signed(method, path, hash, body)
  if second ~= os.time() then
    update_time()
  end
  local host = wrk.host .. ":" .. wrk.port
  local canonical = string.format("%s\n%s\n\nhost:%s\nx-amz-content-sha256:%s\nx-amz-date:%s\n\n%s\n%s",
    method, path, host, hash, time, SIGNED_HEADERS, hash)
  local signature = hex(hmac(key, "AWS4-HMAC-SHA256\n" .. time .. "\n" .. scope .. "\n" .. sha256(canonical)))
  return string.format("%s %s HTTP/1.1\r\nHost: %s\r\nX-Amz-Content-Sha256: %s\r\nX-Amz-Date: %s\r\n"
    .. "Authorization: AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s\r\n%s\r\n",
    method, path, host, hash, time, access_key, scope, SIGNED_HEADERS, signature,
    body and "Content-Type: image/jpeg\r\nContent-Length: " .. #body .. "\r\n" or "") .. (body or "")
end

local s3 = {}
local NO_BODY = sha256("")
local BYTES_OF_ALL_BODIES = 8 * 2 ^ 20

-- The path of an object, in one of 64 folders. All have one length: over TLS, wrk may continue a request with the
-- rest of another.
function s3.path(folder, index)
  return string.format("%s/%02d/%09d", folder, index % 64, index)
end

function s3.get(path)
  return signed("GET", path, NO_BODY)
end

-- Returns a function that makes the PUT for a path. Successive bodies differ, so that no store can compress them
-- together. As with the SDKs of AWS, the signature covers the body only without TLS.
function s3.puts_of(size)
  local random = assert(io.open("/dev/urandom", "rb"))
  local bodies, hashes, last = {}, {}, 0
  for i = 1, math.ceil(BYTES_OF_ALL_BODIES / size) do
    bodies[i] = random:read(size)
    hashes[i] = wrk.scheme == "https" and "UNSIGNED-PAYLOAD" or sha256(bodies[i])
  end
  random:close()
  return function(path)
    last = last % #bodies + 1
    return signed("PUT", path, hashes[last], bodies[last])
  end
end

return s3
