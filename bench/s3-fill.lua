-- Stores a fixed number of objects, and ends wrk, which must have one thread. Fails unless all are stored.
-- Arguments: a folder, such as /bucket/folder, the size of an object, and their number.
local s3 = dofile("s3.lua")
local NEVER_MILLIS = 2 ^ 30
local folder, put, count
-- wrk asks for one request that it does not send.
local index, begun, stored = -1, 0, 0

local function fail(reason)
  io.stderr:write("error: not all objects are stored: " .. reason .. "\n")
  os.exit(1)
end

function init(arguments)
  folder, put, count = arguments[1], s3.puts_of(tonumber(arguments[2])), tonumber(arguments[3])
end

function delay()
  begun = begun + 1
  return begun <= count and 0 or NEVER_MILLIS
end

function request()
  index = index + 1
  return put(s3.path(folder, index))
end

function response(status, headers, body)
  if status ~= 200 then
    fail(body)
  end
  stored = stored + 1
  if stored == count then
    os.exit(0)
  end
end

function done()
  fail("the time is over")
end
