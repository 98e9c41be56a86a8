-- PUTs objects under ever new names. Arguments: a new folder, such as /bucket/folder, and the size of an object.
dofile("nodes.lua")
local s3 = dofile("s3.lua")
local folder, put
local sent = 0

function init(arguments)
  folder = arguments[1] .. "-" .. number
  put = s3.puts_of(tonumber(arguments[2]))
end

function request()
  sent = sent + 1
  return put(s3.path(folder, sent))
end

done = dofile("report.lua")
